stack "shop" {
  compose = "compose.yaml"
  adapt {}
}

module "caddy" {
  source = "skep/caddy"
  host   = host.node["alpha"]
  sites = {
    "shop.example.org" = {
      service = stack.shop.services.web
    }
  }
}
