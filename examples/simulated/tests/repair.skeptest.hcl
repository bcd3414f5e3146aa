# Tests how the cluster recovers from failures: ./skep -chdir=examples/simulated test

variables {
  workers = 4
}

run "creates_all_hosts" {
  assert {
    condition     = length(world.hosts) == 3 + var.workers
    error_message = "Expected three managers and ${var.workers} workers, but found ${length(world.hosts)} hosts."
  }

  assert {
    condition     = service.web.networks == [network.front.name]
    error_message = "The web service must be on the overlay network."
  }
}

run "detects_a_lost_worker" {
  command = plan

  world {
    vanish = [host.worker[2]]
  }

  assert {
    condition     = [for c in plan.resource_changes : c.address if c.type == "host" && c.change.actions != ["no-op"]] == ["host.worker[2]"]
    error_message = "Apply must recreate one worker and change no other host."
  }
}

run "recreates_the_lost_worker" {
  assert {
    condition     = contains(world.hosts, "worker-2")
    error_message = "There is no worker-2."
  }
}

run "fails_under_faults" {
  variables {
    workers = 5
  }

  world {
    faults = { seed = 7, fail = 1 }
  }

  expect_failures = [host.worker]
}

run "recovers_on_the_next_apply" {
  variables {
    workers = 5
  }

  assert {
    condition     = contains(world.hosts, "worker-4")
    error_message = "There is no worker-4."
  }
}

run "plans_no_further_changes" {
  command = plan

  variables {
    workers = 5
  }

  assert {
    condition     = !plan.applyable
    error_message = "Expected an empty plan."
  }
}
