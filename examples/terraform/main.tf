terraform {
  required_providers {
    dns    = { source = "hashicorp/dns", version = "~> 3.4" }
    docker = { source = "kreuzwerker/docker", version = "~> 4.2" }
    local  = { source = "hashicorp/local", version = "~> 2.5" }
    random = { source = "hashicorp/random", version = "~> 3.6" }
    tls    = { source = "hashicorp/tls", version = "~> 4.0" }
  }
}

resource "tls_private_key" "login" {
  algorithm = "ED25519"
}

resource "local_sensitive_file" "login_key" {
  filename        = "${path.module}/id_ed25519"
  content         = tls_private_key.login.private_key_openssh
  file_permission = "0600"
}

resource "random_password" "database" {
  length  = 24
  special = false
}

resource "docker_network" "swarm" {
  name = var.name
}

module "nodes" {
  source = "./modules/nodes"

  name        = var.name
  image       = var.image
  managers    = var.managers
  workers     = var.workers
  network     = docker_network.swarm.name
  public_key  = tls_private_key.login.public_key_openssh
  private_key = tls_private_key.login.private_key_openssh
}

resource "terraform_data" "web" {
  connection {
    host        = module.nodes.addresses[0]
    private_key = tls_private_key.login.private_key_openssh
  }

  provisioner "remote-exec" {
    inline = [<<-EOT
      docker service create --detach --name web --replicas 2 --stop-grace-period 1s --no-resolve-image \
        --publish mode=host,target=80,published=8080 --env DB_PASSWORD=${random_password.database.result} \
        web:1 /bin/busybox httpd -f -h /www
    EOT
    ]
  }
}

output "addresses" {
  value = module.nodes.addresses
}

output "database_password" {
  value     = random_password.database.result
  sensitive = true
}
