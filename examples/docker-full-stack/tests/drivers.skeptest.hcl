# Checks in memory that both drivers give the same cluster: ./skep -chdir=examples/docker-full-stack test

run "lab" {
  assert {
    condition     = length(host.worker) == 3 && length(world.hosts) == 4
    error_message = "Expected one manager and three workers."
  }
}

run "generic" {
  command = plan

  variables {
    driver = "generic"
    key    = "~/.ssh/id_ed25519"
  }

  assert {
    condition     = !plan.applyable
    error_message = "Switching drivers must change only where the hosts come from."
  }
}

run "rejects_an_unknown_driver" {
  command = plan

  variables {
    driver = "carrier-pigeon"
  }

  expect_failures = [var.driver]
}
