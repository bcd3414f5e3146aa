package io.skep.guards;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.registry.Drivers;
import io.skep.drivers.support.CloudProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a cloud driver is one package and an entry in {@link Drivers}. Other code asks for the driver's {@link
 * CloudProfile}. It may mention a driver only as an example, in a comment or a message.
 */
class CloudDriverNamesTest {

    /** The code in which a cloud's name means something other than skep's driver. */
    private static final List<String> OTHER_MEANINGS = List.of(
            // Docker Machine's built-in drivers and their flags, which no driver of skep adds to.
            "/io/skep/cli/machine/cloud/",
            "/PluginExecutables.java",
            // The providers of Apache jclouds.
            "/io/skep/drivers/jclouds/",
            // The S3 backend, which shares a directory of jars with a driver.
            "/S3BackendType.java");

    static List<String> cloudDrivers() {
        return Drivers.shippedNames().stream()
                .filter(name -> CloudProfile.of(Drivers.named(name)).isPresent())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("cloudDrivers")
    void only_its_package_and_the_list_name_a_cloud_driver(String driver) throws IOException {
        List<String> mentions = new ArrayList<>();
        for (Path file : JavaSources.all()) {
            if (mustNotName(driver, file.toString())) {
                Pattern mention = mentionOf(driver);
                Files.readAllLines(file).stream()
                        .filter(line ->
                                !isComment(line) && mention.matcher(line).find())
                        .forEach(line -> mentions.add(file.getFileName() + ": " + line.strip()));
            }
        }

        assertThat(mentions).as("Add what this code needs to CloudProfile").isEmpty();
    }

    @Test
    void a_string_a_constant_and_an_import_are_mentions_but_an_example_is_not() {
        assertThat(List.of(
                        "case \"hetzner\" ->", "HETZNER(\"fsn1\"),", "import io.skep.drivers.hetzner.HetznerDriver;"))
                .allMatch(mentionOf("hetzner").asPredicate());
        assertThat("\"such as -driver=hetzner.\"").doesNotContainPattern(mentionOf("hetzner"));
    }

    private static boolean mustNotName(String driver, String file) {
        return file.contains("/src/main/")
                && !file.contains("/io/skep/drivers/" + driver + "/")
                && !file.endsWith("/Drivers.java")
                && OTHER_MEANINGS.stream().noneMatch(file::contains);
    }

    /** Matches the name as a whole string, as the driver's package, and as an enum constant. */
    private static Pattern mentionOf(String driver) {
        String string = "\"" + driver + "\"";
        String javaPackage = "io\\.skep\\.drivers\\." + driver + "\\b";
        String constant = "^\\s*(case )?" + driver.toUpperCase(Locale.ROOT) + "\\b";
        return Pattern.compile(String.join("|", string, javaPackage, constant));
    }

    private static boolean isComment(String line) {
        return line.strip().matches("(//|/?\\*).*");
    }
}
