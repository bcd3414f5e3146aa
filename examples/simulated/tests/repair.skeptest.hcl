# Tests how the cluster recovers from failures: ./skep -chdir=examples/simulated test

variables {
  workers = 4
}

run "all_there" {
  assert {
    condition     = length(world.hosts) == 3 + var.workers
    error_message = "Expected three managers and ${var.workers} workers, but found ${length(world.hosts)} hosts."
  }

  assert {
    condition     = service.web.networks == [network.front.name]
    error_message = "The web service must be on the overlay network."
  }
}

run "a_worker_vanishes" {
  command = plan

  world {
    vanish = [host.worker[2]]
  }

  assert {
    condition     = [for c in plan.resource_changes : c.address if c.type == "host" && c.change.actions != ["no-op"]] == ["host.worker[2]"]
    error_message = "Apply must recreate one worker and change no other host."
  }
}

run "it_is_made_again" {
  assert {
    condition     = contains(world.hosts, "worker-2")
    error_message = "There is no worker-2."
  }
}

run "nothing_goes_right" {
  variables {
    workers = 5
  }

  world {
    faults = { seed = 7, fail = 1 }
  }

  expect_failures = [host.worker]
}

run "but_the_next_apply_gets_there" {
  variables {
    workers = 5
  }

  assert {
    condition     = contains(world.hosts, "worker-4")
    error_message = "There is no worker-4."
  }
}

run "then_there_is_nothing_to_do" {
  command = plan

  variables {
    workers = 5
  }

  assert {
    condition     = !plan.applyable
    error_message = "Expected an empty plan."
  }
}
