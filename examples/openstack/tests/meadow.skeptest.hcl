# Tests for this topology: ./skep -chdir=examples/openstack test

run "all_there" {
  assert {
    condition     = length(world.hosts) == 3 && service.web.replicas == 2
    error_message = "Expected one manager, two workers and two replicas."
  }
}

run "a_worker_is_lost" {
  world { vanish = ["worker-1"] }

  assert {
    condition     = contains(world.hosts, "worker-1")
    error_message = "Apply must recreate the worker."
  }
}
