terraform {
  required_providers {
    docker = { source = "kreuzwerker/docker" }
  }
}

data "docker_image" "vm" {
  name = var.image
}

# Containers with systemd, sshd and a Docker Engine of their own stand in for VMs.
resource "docker_container" "vm" {
  count = var.managers + var.workers

  name          = "${var.name}-${count.index}"
  hostname      = "${var.name}-${count.index}"
  image         = data.docker_image.vm.id
  network_mode  = var.network
  cgroupns_mode = "private"
  security_opts = ["seccomp=unconfined", "apparmor=unconfined"]
  tmpfs         = { "/run" = "exec", "/run/lock" = "", "/tmp" = "exec", "/sys/fs/cgroup" = "rw,exec,mode=755" }

  capabilities { add = ["CAP_NET_ADMIN", "CAP_SYS_ADMIN", "CAP_SYS_PTRACE"] }
  volumes { container_path = "/var/lib/docker" }
  volumes { container_path = "/var/lib/containerd" }

  upload {
    file    = "/root/.ssh/authorized_keys"
    content = var.public_key
  }

  connection {
    host        = self.network_data[0].ip_address
    private_key = var.private_key
  }

  # The other VMs log in to the first one to get a join token.
  provisioner "file" {
    content     = var.private_key
    destination = "/tmp/login_key"
  }

  provisioner "remote-exec" {
    inline = [templatefile("${path.module}/form-swarm.sh.tftpl", {
      first = "${var.name}-0"
      role  = count.index < var.managers ? "manager" : "worker"
    })]
  }
}

output "addresses" {
  value = [for vm in docker_container.vm : vm.network_data[0].ip_address]
}
