# A swarm of three machines, created by the Docker Machine plugin for Linode.
#
#   export LINODE_TOKEN=...
#   ./skep -chdir=examples/plugin apply

skep {
  name = "plugin"
}

host "manager" {
  driver "machine" {
    plugin = "linode"
    options = {
      linode-region        = "eu-central"
      linode-instance-type = "g6-standard-2"
      linode-image         = "linode/debian13"
    }
  }

  engine {}
  swarm { role = "manager" }
}

host "worker" {
  for_each = toset(["worker-1", "worker-2"])
  name     = each.key

  driver "machine" {
    plugin = "linode"
    options = {
      linode-region        = "eu-central"
      linode-instance-type = "g6-standard-1"
      linode-image         = "linode/debian13"
    }
  }

  engine {}
  swarm { role = "worker" }
}

swarm {}
