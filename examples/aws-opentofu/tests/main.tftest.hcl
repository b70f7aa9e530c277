# tofu test -var-file=plan/machines.auto.tfvars.json: no account is needed, and nothing is created.
mock_provider "aws" {
  mock_resource "aws_instance" {
    defaults = { public_ip = "203.0.113.1" }
  }
}

run "the_plan_becomes_machines" {
  assert {
    condition     = keys(output.machines) == keys(var.machines)
    error_message = "Each planned machine must be created, under its name."
  }
  assert {
    condition     = toset([for subnet in aws_subnet.zone : subnet.availability_zone]) == toset(["eu-central-1a", "eu-central-1b", "eu-central-1c"])
    error_message = "The machines must be in three availability zones."
  }
  assert {
    condition     = alltrue([for name, machine in aws_instance.machine : yamldecode(machine.user_data).hostname == name])
    error_message = "Each machine must get its planned host name."
  }
  assert {
    condition     = aws_instance.machine["eu-central-1-a-worker-1"].instance_type == "m6i.large"
    error_message = "A worker must get a machine of 8 GiB."
  }
  assert {
    condition     = toset([for rule in aws_vpc_security_group_ingress_rule.flow : rule.from_port if rule.cidr_ipv4 != null]) == toset([22, 80])
    error_message = "Only ssh and the published port may be open to the internet."
  }
}
