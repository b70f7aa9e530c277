# A larger size in the spec changes no machine until one is named. The runs follow each other on one state.
mock_provider "aws" {}

variables {
  machines = {
    for name, machine in jsondecode(file("plan/machines.auto.tfvars.json")).machines :
    name => merge(machine, { memory_mib = machine.role == "manager" ? 7168 : 8192 })
  }
}

run "create" {
  variables {
    machines = jsondecode(file("plan/machines.auto.tfvars.json")).machines
  }
  assert {
    condition     = length(output.to_resize) == 0
    error_message = "New machines must have the size of the spec."
  }
}

run "a_larger_size_changes_no_machine" {
  assert {
    condition = alltrue([
      for name, machine in aws_instance.machine :
      machine.instance_type == (var.machines[name].role == "manager" ? "t3.medium" : "m6i.large")
    ])
    error_message = "Every machine must keep its type."
  }
  assert {
    condition     = keys(output.to_resize) == keys(var.machines)
    error_message = "Every machine must be listed as one to resize."
  }
  assert {
    condition     = output.to_resize["eu-central-1-a-worker-1"] == "m6i.xlarge"
    error_message = "A machine of 8 GiB is too small for 8 GiB of tasks."
  }
}

run "the_named_machine_is_resized" {
  plan_options {
    replace = [terraform_data.size["eu-central-1-b-manager-1"]]
  }
  assert {
    condition     = aws_instance.machine["eu-central-1-b-manager-1"].instance_type == "m6i.large"
    error_message = "The named machine must get the larger type."
  }
  assert {
    condition = length([
      for name, machine in aws_instance.machine : name if machine.instance_type != local.wanted_type[name]
    ]) == 5
    error_message = "The other five must keep their types."
  }
}

run "it_keeps_its_new_size" {
  assert {
    condition     = setsubtract(keys(var.machines), keys(output.to_resize)) == toset(["eu-central-1-b-manager-1"])
    error_message = "Only the named machine may have left the list."
  }
}
