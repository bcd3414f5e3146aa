package io.skep.cli.acceptance.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.FakeCloudInit;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.plans.hcl.net.Cidr;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stands in for VirtualBox's kernel driver behind the VBoxManage of {@code bin/virtualbox.sh}. Each powered-on machine
 * gets a lab host with the keys and address from its cloud-init seed, and with the port that VirtualBox would forward.
 *
 * @param directory the directory of that VBoxManage
 * @param lab the lab that tracks the hosts and removes them after the test
 */
record FakeHypervisor(Path directory, Lab lab) {
    private static final String MACHINE_LABEL = "io.skep.test.machine=";

    private void createNetwork(String subnet) throws InterruptedException {
        lab.docker(
                "network",
                "create",
                "--label",
                "io.skep.topology=" + lab.topology(),
                "--subnet",
                subnet,
                lab.topology());
    }

    /**
     * Starts a host for each running machine, and stops the host of each powered-off machine to free its port. Returns
     * the number of running machines.
     */
    synchronized int syncHosts() throws IOException, InterruptedException {
        int running = 0;
        try (Stream<Path> states = Files.list(directory.resolve("states"))) {
            for (Path state : states.toList()) {
                String id = state.getFileName().toString();
                List<String> hosts = lab.docker("ps", "-aq", "--filter", "label=" + MACHINE_LABEL + id);
                if (Files.readString(state).equals("running\n")) {
                    running++;
                    if (hosts.isEmpty()) {
                        boot(id);
                    } else {
                        lab.docker("start", hosts.getFirst());
                    }
                } else if (!hosts.isEmpty()) {
                    lab.docker("stop", "-t", "5", hosts.getFirst());
                }
            }
        }
        return running;
    }

    /** Runs the real VBoxManage and returns its output. */
    String vboxManage(String... args) throws InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(directory.resolve("real/VBoxManage").toString()));
        command.addAll(List.of(args));
        Result result = new LocalCommand(directory, Map.of(), command).run();
        assertThat(result.exitCode()).as(result.text()).isZero();
        return result.text();
    }

    private void boot(String id) throws IOException, InterruptedException {
        String vmInfo = vboxManage("showvminfo", id, "--machinereadable");
        String seed = Files.readString(Path.of(extract(vmInfo, "\"disks-1-0\"=\"(.*)\"")), StandardCharsets.ISO_8859_1);
        String address = extract(seed, "addresses: \\[ \"([0-9.]+)/");
        if (lab.networks().isEmpty()) {
            createNetwork(Cidr.parse(address + "/24").orElseThrow().toString());
        }
        String port = extract(vmInfo, "\"ssh,tcp,127.0.0.1,(\\d+),,22\"");
        String host = FakeCloudInit.of(cloudConfig(seed))
                .createContainer(
                        lab,
                        "--label",
                        MACHINE_LABEL + id,
                        "--network",
                        lab.topology(),
                        "--ip",
                        address,
                        "--publish",
                        "127.0.0.1:" + port + ":22");
        lab.docker("start", host);
    }

    /** Joins the cloud-configs of the seed's user data. With a shared folder there are three, with different keys. */
    private static String cloudConfig(String seed) {
        return Pattern.compile("#cloud-config\n(?s:.*?)(?=\\x00|\n--skep)")
                .matcher(seed)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
    }

    private static String extract(String text, String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("the text matches %s", pattern).isTrue();
        return matcher.group(1);
    }
}
