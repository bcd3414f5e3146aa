# Three managers and two workers on Azure, with SSH and port 80 open.
#
#   az login
#   export ARM_SUBSCRIPTION_ID=... SKEP_STATE_PASSPHRASE=...
#   skep init
#   skep apply -var 'ssh_from=["198.51.100.7/32"]'

skep {
  name = "azure"
}

terraform {
  required_providers {
    azurerm = { source = "hashicorp/azurerm", version = "~> 4.74" }
  }
}

provider "azurerm" {
  features {}

  # The default registers dozens of services, which is slow on a new subscription.
  resource_provider_registrations = "none"
  resource_providers_to_register  = ["Microsoft.Compute", "Microsoft.Network"]
}

variable "ssh_from" {
  type        = list(string)
  description = "CIDR ranges that may connect over SSH."
}

locals {
  roles = { m1 = "manager", m2 = "manager", m3 = "manager", w1 = "worker", w2 = "worker" }
}

resource "azurerm_resource_group" "swarm" {
  name     = "skep-swarm"
  location = "westeurope"
}

# Not 10.0.0.0/8, from which the swarm takes its overlay networks.
resource "azurerm_virtual_network" "swarm" {
  name                = "swarm"
  resource_group_name = azurerm_resource_group.swarm.name
  location            = azurerm_resource_group.swarm.location
  address_space       = ["192.168.0.0/16"]
}

resource "azurerm_subnet" "hosts" {
  name                 = "hosts"
  resource_group_name  = azurerm_resource_group.swarm.name
  virtual_network_name = azurerm_virtual_network.swarm.name
  address_prefixes     = ["192.168.1.0/24"]
}

# Azure's default rules admit all traffic within the virtual network.
resource "azurerm_network_security_group" "hosts" {
  name                = "hosts"
  resource_group_name = azurerm_resource_group.swarm.name
  location            = azurerm_resource_group.swarm.location
}

resource "azurerm_network_security_rule" "open" {
  for_each                    = { "22" = var.ssh_from, "80" = ["0.0.0.0/0"] }
  name                        = "port-${each.key}"
  resource_group_name         = azurerm_resource_group.swarm.name
  network_security_group_name = azurerm_network_security_group.hosts.name
  priority                    = 100 + tonumber(each.key)
  direction                   = "Inbound"
  access                      = "Allow"
  protocol                    = "Tcp"
  source_address_prefixes     = each.value
  source_port_range           = "*"
  destination_address_prefix  = "*"
  destination_port_range      = each.key
}

resource "azurerm_subnet_network_security_group_association" "hosts" {
  subnet_id                 = azurerm_subnet.hosts.id
  network_security_group_id = azurerm_network_security_group.hosts.id
}

resource "azurerm_public_ip" "node" {
  for_each            = local.roles
  name                = each.key
  resource_group_name = azurerm_resource_group.swarm.name
  location            = azurerm_resource_group.swarm.location
  allocation_method   = "Static"
}

resource "azurerm_network_interface" "node" {
  for_each            = local.roles
  name                = each.key
  resource_group_name = azurerm_resource_group.swarm.name
  location            = azurerm_resource_group.swarm.location

  ip_configuration {
    name                          = "primary"
    subnet_id                     = azurerm_subnet.hosts.id
    private_ip_address_allocation = "Dynamic"
    public_ip_address_id          = azurerm_public_ip.node[each.key].id
  }
}

cloud_init "node" {
  for_each = local.roles
}

resource "azurerm_linux_virtual_machine" "node" {
  for_each              = local.roles
  name                  = each.key
  resource_group_name   = azurerm_resource_group.swarm.name
  location              = azurerm_resource_group.swarm.location
  size                  = "Standard_B2s"
  network_interface_ids = [azurerm_network_interface.node[each.key].id]
  custom_data           = base64encode(cloud_init.node[each.key].user_data)
  admin_username        = cloud_init.node[each.key].user

  admin_ssh_key {
    username   = cloud_init.node[each.key].user
    public_key = cloud_init.node[each.key].authorized_key
  }

  os_disk {
    caching              = "ReadWrite"
    storage_account_type = "StandardSSD_LRS"
  }

  source_image_reference {
    publisher = "Canonical"
    offer     = "ubuntu-24_04-lts"
    sku       = "server"
    version   = "latest"
  }
}

host "node" {
  for_each   = local.roles
  depends_on = [azurerm_network_security_rule.open, azurerm_subnet_network_security_group_association.hosts]

  driver "provider" {
    resource        = azurerm_linux_virtual_machine.node[each.key]
    address         = azurerm_public_ip.node[each.key].ip_address
    private_address = azurerm_network_interface.node[each.key].private_ip_address
    cloud_init      = cloud_init.node[each.key]
    live_attributes = ["tags"]
  }
  engine {}
  swarm { role = each.value }
}

service "web" {
  image    = "nginx:1.29"
  replicas = 2

  port {
    target    = 80
    published = 80
  }
}

output "web" {
  value = "http://${host.node["w1"].address}/"
}
