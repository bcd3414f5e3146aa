# Tests for this topology: ./skep -chdir=examples/shop test

run "creates_the_default_cluster" {
  assert {
    condition     = length(world.hosts) == 6 && service.pages.replicas == 6
    error_message = "Expected three managers, three workers and two replicas of pages per worker."
  }

  assert {
    condition     = length(output.workers["front"]) == 2
    error_message = "The front has ${length(output.workers["front"])} hosts."
  }
}

run "new_release_updates_only_pages" {
  command = plan

  variables {
    release = "1.28"
  }

  assert {
    condition     = [for each in plan.resource_changes : each.address if each.change.actions != ["no-op"]] == ["service.pages"]
    error_message = "A new release must update the pages service."
  }
}

run "recreates_a_lost_worker" {
  world { vanish = ["front-1"] }

  assert {
    condition     = contains(world.hosts, "front-1")
    error_message = "Apply must recreate the worker."
  }
}

run "rejects_four_managers" {
  command = plan

  variables {
    managers = 4
  }

  expect_failures = [var.managers]
}

run "warns_about_removing_managers" {
  command = plan

  variables {
    managers = 1
  }

  expect_failures = [policy.managers_stay]
}
