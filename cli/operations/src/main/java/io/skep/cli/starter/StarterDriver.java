package io.skep.cli.starter;

import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The drivers whose hosts {@code skep init} can describe without further questions. */
enum StarterDriver {
    AWS("region = \"eu-central-1\""),
    DIGITALOCEAN("region = \"fra1\""),
    GOOGLE("zone = \"europe-west1-b\""),
    HETZNER("location = \"fsn1\""),
    LAB(""),
    // A cloud's smallest flavor often has too little memory for an engine.
    OPENSTACK("image = var.image\nmemory = \"2g\"\nfloating_pool = var.floating_pool"),
    SIMULATED("");

    private static final String SSH_FROM = """
            variable "ssh_from" {
            type = list(string)
            description = "The CIDR ranges that may connect over SSH. curl https://checkip.amazonaws.com prints your address."
            }
            """;

    /** Each operator of an OpenStack cloud chooses these names. */
    private static final List<String> OPENSTACK_NAMES = List.of("""
            variable "image" {
            default = "debian-13*"
            description = "The name of an image with cloud-init, or a pattern. `openstack image list` prints the names."
            }
            """, """
            variable "floating_pool" {
            default = "public"
            description = "The network that provides floating IPs. `openstack network list --external` prints its name."
            }
            """);

    private final String settings;

    StarterDriver(String settings) {
        this.settings = settings;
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
        return !settings.isEmpty();
    }

    /** Returns the unformatted variable blocks that the driver blocks refer to. */
    List<String> variables() {
        List<String> variables = new ArrayList<>(this == OPENSTACK ? OPENSTACK_NAMES : List.of());
        if (isCloud()) {
            variables.add(SSH_FROM);
        }
        return variables;
    }

    /** Returns what the user must check or set before the first apply. */
    Optional<String> setupTask() {
        String guesses = this == OPENSTACK
                ? "the defaults of the variables image and floating_pool"
                : "the location in the driver blocks";
        return Optional.of("Check " + guesses
                        + ", and say who may use SSH: export SKEP_VAR_ssh_from='[\"YOUR_ADDRESS/32\"]'")
                .filter(_ -> isCloud());
    }

    /** Returns the unformatted block for a host that serves these ports. */
    String block(List<String> openPorts) {
        String ports = openPorts.isEmpty() ? "" : "open_ports = " + StarterTopology.list(openPorts) + "\n";
        return "driver \"" + label() + "\" {"
                + (isCloud() ? "\n" + settings + "\nssh_from = var.ssh_from\n" + ports : "") + "}\n";
    }
}
