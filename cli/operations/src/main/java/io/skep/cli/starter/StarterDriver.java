package io.skep.cli.starter;

import io.skep.plans.failure.UserError;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The drivers whose hosts {@code skep init} can describe without further questions. */
enum StarterDriver {
    AWS("region = \"eu-central-1\""),
    DIGITALOCEAN("region = \"fra1\""),
    GOOGLE("zone = \"europe-west1-b\""),
    HETZNER("location = \"fsn1\""),
    LAB(""),
    SIMULATED("");

    private final String location;

    StarterDriver(String location) {
        this.location = location;
    }

    static StarterDriver named(String name) {
        for (StarterDriver driver : values()) {
            if (driver.label().equals(name)) {
                return driver;
            }
        }
        String choices = Stream.of(values()).map(StarterDriver::label).collect(Collectors.joining(", "));
        throw new UserError("init cannot write hosts for the driver \"" + name + "\". Choose one of " + choices
                + ", and then edit the driver blocks. For existing servers, give their addresses instead.");
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean isCloud() {
        return !location.isEmpty();
    }

    /** Returns the unformatted block for a host that serves these ports. */
    String block(List<String> openPorts) {
        String ports = openPorts.isEmpty() ? "" : "open_ports = " + StarterTopology.list(openPorts) + "\n";
        return "driver \"" + label() + "\" {"
                + (isCloud() ? "\n" + location + "\nssh_from = var.ssh_from\n" + ports : "") + "}\n";
    }
}
