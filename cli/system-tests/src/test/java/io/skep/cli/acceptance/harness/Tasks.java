package io.skep.cli.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

/**
 * Inspects the tasks of a swarm's services, and their containers, with the Docker CLI.
 *
 * @param manager the host that is queried for task placement
 */
public record Tasks(Lab lab, String manager) {

    /** Returns the output of {@code docker service ps}, newest first, including tasks that have ended. */
    public List<String> list(String service, String format) throws InterruptedException {
        return lab.exec(manager, "docker", "service", "ps", "--no-trunc", "--format", format, service);
    }

    /** Returns the host of each running task of a service. */
    public List<String> nodes(String service) throws InterruptedException {
        return list(service, "{{.DesiredState}} {{.CurrentState}} {{.Node}}").stream()
                .filter(task -> task.startsWith("Running Running "))
                .map(task -> task.substring(task.lastIndexOf(' ') + 1))
                .toList();
    }

    /** Returns the output of {@code docker inspect} for each task whose desired state is running. */
    public List<String> inspect(String service, String format) throws InterruptedException {
        String ids = "$(docker service ps --quiet --no-trunc --filter desired-state=running " + service + ")";
        return lab.exec(manager, "sh", "-c", "docker inspect --format '" + format + "' " + ids);
    }

    /** Returns the addresses of the tasks on the networks of their service. */
    public List<String> addresses(String service) throws InterruptedException {
        return inspect(service, "{{range .NetworksAttachments}}{{range .Addresses}}{{println .}}{{end}}{{end}}")
                .stream()
                .map(address -> address.split("/", -1)[0])
                .toList();
    }

    /** Runs {@code docker VERB CONTAINER ARGS} on the container of the first running task, and returns the output. */
    public List<String> docker(String service, String verb, String args) throws InterruptedException {
        String container =
                "$(docker ps --quiet --filter label=com.docker.swarm.service.name=" + service + " | head -1)";
        List<String> hosts = nodes(service);
        assertThat(hosts).as("hosts on which %s runs", service).isNotEmpty();
        return lab.exec(hosts.getFirst(), "sh", "-c", "docker " + verb + " " + container + " " + args);
    }

    /**
     * Runs a shell command line in the container of the first running task, and returns the output. The line must not
     * contain single quotes.
     */
    public List<String> exec(String service, String line) throws InterruptedException {
        return docker(service, "exec", "sh -c '" + line + "'");
    }

    /** Returns the addresses that a name resolves to in a task of a service. */
    public List<String> resolve(String name, String service) throws InterruptedException {
        List<String> addresses = new ArrayList<>();
        for (String line : exec(service, "nslookup " + name + " 127.0.0.11 || true")) {
            if (line.matches("Address[^:]*: [0-9.]+( .*)?")) {
                addresses.add(line.split(" +", -1)[line.startsWith("Address:") ? 1 : 2]);
            }
        }
        return addresses;
    }
}
