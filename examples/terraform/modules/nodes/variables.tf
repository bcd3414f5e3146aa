variable "name" { type = string }
variable "image" { type = string }
variable "managers" { type = number }
variable "workers" { type = number }
variable "network" { type = string }
variable "public_key" { type = string }

variable "private_key" {
  type      = string
  sensitive = true
}
