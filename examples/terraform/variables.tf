variable "name" {
  description = "The name of the network, and the prefix of the VMs' names."
  type        = string
}

variable "image" {
  description = "The image that the VMs start from."
  type        = string
}

variable "managers" {
  type    = number
  default = 3
}

variable "workers" {
  type    = number
  default = 2
}

variable "dns_server" {
  description = "A name server that accepts dynamic updates. Without one, the VMs get no records."
  type        = string
  default     = null
}

variable "dns_port" {
  type    = number
  default = 53
}

variable "dns_zone" {
  type    = string
  default = "example.test."
}
