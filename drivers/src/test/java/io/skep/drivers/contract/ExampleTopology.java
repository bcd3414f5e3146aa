package io.skep.drivers.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of a cloud's shipped example, and the edits that a test makes to it. */
record ExampleTopology(String text) {

    /** Each probe sends a megabyte to each client of this port. */
    static final int PROBE_PORT = 9000;

    /** Adds a task on every node. Its two networks are the swarm's first, whether or not the example has one. */
    private static final String PROBE = """

            archive "web" {
              file  = "web.tar"
              build = ["sh", "%s/examples/images/make-image.sh", "web.tar", "web:1", "busybox-static", "httpd", "-f"]
            }

            network "back" {}

            service "probe" {
              image             = "web:1"
              mode              = "global"
              args              = ["nc", "-ll", "-p", "%d", "-e", "head", "-c", "%d", "/dev/zero"]
              networks          = [network.front, network.back]
              endpoint_mode     = "dnsrr"
              stop_grace_period = "1s"
            }
            """.formatted(System.getProperty("skep.home"), PROBE_PORT, GuestVpc.MEGABYTE);

    /** Reads an example, and adapts it to hosts that have no registry, no IPVS in their kernel and no disks. */
    static ExampleTopology forLabGuests(String example) throws IOException {
        String shipped = Files.readString(Path.of(System.getProperty("skep.home"), "examples", example, "main.hcl"));
        String adapted = shipped.replace("engine {}", "engine { preload = [archive.web.file] }")
                .replaceAll(
                        "image += \"nginx.*",
                        "image = \"web:1\"\nendpoint_mode = \"dnsrr\"\nstop_grace_period = \"1s\"")
                .replaceAll("published += 80", "$0\nmode = \"host\"")
                .replaceAll("data_size += .*", "");
        return new ExampleTopology(
                adapted + PROBE + (shipped.contains("network \"front\"") ? "" : "\nnetwork \"front\" {}\n"));
    }

    /** Gives one of the workers other settings of its driver. The values are expressions. */
    ExampleTopology withWorker(int index, Map<String, String> settings) {
        Matcher driver = Pattern.compile("(?s)host \"worker\" \\{.*?driver \"\\w+\" \\{(.*?)\n  }")
                .matcher(text);
        assertThat(driver.find()).as("the example has workers").isTrue();
        String body = driver.group(1);
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            Matcher line =
                    Pattern.compile("\n +" + setting.getKey() + " += (.*)").matcher(body);
            String others = line.find() ? line.group(1) : "null";
            body = line.replaceFirst("")
                    + "\n    %s = count.index == %d ? %s : (%s)"
                            .formatted(setting.getKey(), index, setting.getValue(), others);
        }
        return new ExampleTopology(text.substring(0, driver.start(1)) + body + text.substring(driver.end(1)));
    }

    void writeTo(Path directory) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), text);
    }
}
