# Creates the machines of plan/machines.auto.tfvars.json in one AWS region, each with a public address.
terraform {
  required_providers {
    aws = { source = "hashicorp/aws", version = ">= 5.0" }
  }
}

variable "machines" { type = any }
variable "flows" { type = any }

locals {
  zones     = sort(distinct([for machine in var.machines : machine.zone]))
  roles     = toset([for machine in var.machines : machine.role])
  user_data = file("${path.module}/plan/cloud-init.yaml")

  # `memory` in a spec is what is left for tasks. These figures leave an eighth of the memory that AWS names to the
  # hypervisor, Linux and the engine.
  types = [
    { name = "t3.medium", cpus = 2, memory_mib = 3584 },
    { name = "m6i.large", cpus = 2, memory_mib = 7168 },
    { name = "m6i.xlarge", cpus = 4, memory_mib = 14336 },
    { name = "m6i.2xlarge", cpus = 8, memory_mib = 28672 },
  ]

  # For each machine, the first type that is large enough.
  wanted_type = { for name, machine in var.machines : name => try([
    for type in local.types : type.name
    if type.cpus >= coalesce(machine.cpus, 0) && type.memory_mib >= coalesce(machine.memory_mib, 0)
  ][0], null) }

  rules = merge([for name, flow in var.flows : {
    for pair in setproduct(flow.to_roles, concat(flow.from_roles, [for cidr in flow.from_cidrs : cidr if !strcontains(cidr, ":")])) :
    "${name} ${pair[1]} to ${pair[0]}" => merge(flow, { to = pair[0], from = pair[1] })
  }]...)
}

provider "aws" {
  region = one(distinct([for machine in var.machines : machine.region]))
}

resource "aws_vpc" "swarm" {
  cidr_block = "10.0.0.0/16"
}

resource "aws_internet_gateway" "swarm" {
  vpc_id = aws_vpc.swarm.id
}

resource "aws_route" "internet" {
  route_table_id         = aws_vpc.swarm.main_route_table_id
  destination_cidr_block = "0.0.0.0/0"
  gateway_id             = aws_internet_gateway.swarm.id
}

resource "aws_subnet" "zone" {
  for_each                = toset(local.zones)
  vpc_id                  = aws_vpc.swarm.id
  availability_zone       = replace(each.key, ".", "")
  cidr_block              = cidrsubnet(aws_vpc.swarm.cidr_block, 8, parseint(substr(each.key, -1, 1), 36))
  map_public_ip_on_launch = true
}

resource "aws_security_group" "role" {
  for_each    = local.roles
  name_prefix = "swarm-${each.key}-"
  vpc_id      = aws_vpc.swarm.id
}

resource "aws_vpc_security_group_egress_rule" "all" {
  for_each          = local.roles
  security_group_id = aws_security_group.role[each.key].id
  ip_protocol       = "-1"
  cidr_ipv4         = "0.0.0.0/0"
}

resource "aws_vpc_security_group_ingress_rule" "flow" {
  for_each                     = local.rules
  description                  = each.value.why
  security_group_id            = aws_security_group.role[each.value.to].id
  ip_protocol                  = lookup({ esp = "50", sctp = "132" }, each.value.protocol, each.value.protocol)
  from_port                    = each.value.from_port
  to_port                      = each.value.to_port
  cidr_ipv4                    = contains(local.roles, each.value.from) ? null : each.value.from
  referenced_security_group_id = contains(local.roles, each.value.from) ? aws_security_group.role[each.value.from].id : null
}

data "aws_ami" "debian" {
  most_recent = true
  owners      = ["136693071363"] # the Debian project
  filter {
    name   = "name"
    values = ["debian-12-amd64-*"]
  }
}

# A new instance type stops the machine. So each keeps its type, whatever the spec says, until you name it:
#   tofu apply -replace='terraform_data.size["NAME"]'
resource "terraform_data" "size" {
  for_each = var.machines
  input    = local.wanted_type[each.key]

  lifecycle {
    ignore_changes = [input]
    precondition {
      condition     = local.wanted_type[each.key] != null
      error_message = "No instance type in main.tf is large enough for ${each.key}."
    }
  }
}

resource "aws_instance" "machine" {
  for_each               = var.machines
  ami                    = data.aws_ami.debian.id
  instance_type          = terraform_data.size[each.key].input
  subnet_id              = aws_subnet.zone[each.value.zone].id
  private_ip             = each.value.address
  vpc_security_group_ids = [aws_security_group.role[each.value.role].id]
  user_data              = "${local.user_data}${yamlencode({ hostname = each.key, fqdn = each.key })}"
  tags                   = { Name = each.key }
  depends_on             = [aws_route.internet, aws_vpc_security_group_egress_rule.all] # the first boot downloads Docker

  root_block_device {
    volume_size = 40
  }

  lifecycle {
    ignore_changes = [ami, user_data] # a new image must not replace all managers at once
    precondition {
      condition     = contains(["amd64", "x86_64"], coalesce(each.value.arch, "amd64"))
      error_message = "This module has an image and instance types only for amd64."
    }
    precondition {
      condition     = can(yamldecode(local.user_data).users)
      error_message = "Add ssh_keys under [network] in cluster.toml, and run swarmplan plan again."
    }
  }
}

output "machines" {
  value = { for name, machine in aws_instance.machine : name => { address = machine.private_ip, public = machine.public_ip } }
}

# The machines that do not yet have the size of the spec, each with the type that it will get.
output "to_resize" {
  value = { for name, type in local.wanted_type : name => type if type != terraform_data.size[name].input }
}

output "network" {
  value = aws_vpc.swarm.cidr_block
}

output "manager" {
  value = [for name, machine in aws_instance.machine : machine.public_ip if var.machines[name].role == "manager"][0]
}
