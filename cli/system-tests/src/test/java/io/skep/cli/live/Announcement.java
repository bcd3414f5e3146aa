package io.skep.cli.live;

import io.skep.drivers.CloudAccount;
import io.skep.drivers.Driver;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Says what a live run will create, for the user to approve. */
record Announcement(String name, Driver driver, LiveSettings settings, Optional<CloudAccount> account, String image) {

    private static final String SIZE = "size|(instance|machine|server)_type|flavor|hardware|cpus|memory";
    private static final String IMAGE = "image(_.*)?";

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(
                "This runs the driver contract on two hosts. It then creates a swarm of two hosts, releases a change,");
        lines.add("replaces the worker, and destroys everything.");
        lines.add("  Account:  "
                + account.map(found -> "the hosts will be billed to " + found.description())
                        .orElse("none"));
        lines.add("  Hosts:    at most 2 at once and 5 in all, of the topology " + name);
        lines.add("  Size:     " + describe(key -> key.matches(SIZE)));
        lines.add("  Image:    " + describe(key -> key.matches(IMAGE)));
        lines.add("  Settings: " + describe(key -> !key.matches(SIZE) && !key.matches(IMAGE)));
        lines.add("  Also:     what the " + driver.name()
                + " driver creates for such hosts: disks, addresses, firewall rules, a network or an SSH key");
        lines.add(
                "  Service:  " + image + ", on port " + LiveTopology.PORT + " of both hosts; no port is opened for it");
        settings.archives().stream()
                .filter(archive -> !(archive.get("build") instanceof Value.Nothing))
                .forEach(archive ->
                        lines.add("  Local:    " + ValuePrinter.print(archive.get("file")) + ", if it is missing"));
        account.ifPresent(found -> {
            found.warnings().forEach(warning -> lines.add("Warning: " + warning));
            found.denials().forEach(denial -> lines.add("Warning: " + denial));
        });
        return lines;
    }

    private String describe(Predicate<String> isShown) {
        Entries defaults = driver.defaults((Entries) OpaqueValues.reveal(settings.driver()));
        String text = defaults.overlaidWith(settings.driver()).entries().entrySet().stream()
                .filter(setting -> isShown.test(setting.getKey()))
                .map(Announcement::assignment)
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? "the driver's default" : text;
    }

    static String assignment(Map.Entry<String, Value> setting) {
        return setting.getKey() + " = " + ValuePrinter.print(setting.getValue());
    }
}
