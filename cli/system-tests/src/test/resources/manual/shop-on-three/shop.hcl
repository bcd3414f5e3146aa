variable "backup_password" { sensitive = true }

volume "db" {
  host = host.bravo

  backup {
    repository = "s3:https://s3.example.org/backups/shop"
    password   = var.backup_password
    stop       = true
  }
}

network "back" {}

service "db" {
  image    = "postgres:17"
  networks = [network.back]
  mount {
    source = volume.db.name
    target = "/var/lib/postgresql/data"
  }
}

service "web" {
  image    = "shop:1"
  replicas = 2
  networks = [network.back]
}

module "caddy" {
  source = "skep/caddy"
  host   = host.alpha
  sites  = { "shop.example.org" = { service = service.web, port = 8080 } }
}
