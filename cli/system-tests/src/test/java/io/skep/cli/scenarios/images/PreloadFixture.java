package io.skep.cli.scenarios.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/** Archives, topologies and observations for the tests of preloaded images. */
abstract class PreloadFixture {
    static final String ENGINE = "engine { version = \"27.5\" }";
    static final String WORKER = "\n  swarm { role = \"worker\" }";
    static final String PRELOADING = "engine { version = \"27.5\"  preload = [archive.web.file] }";
    static final String PRELOADING_FIRST = PRELOADING.replace("archive.web.file", "\"first.tar\"");
    static final String ARCHIVE = """
            archive "web" {
              file  = "web.tar"
              build = ["cp", "first.tar", "web.tar"]
            }
            """;
    static final String WEB = "service \"web\" { image = \"web:1\" }\n";
    static final String DIGEST = "sha256:" + "1".repeat(64);

    @TempDir
    Path directory;

    /** Returns a running swarm whose topology also has the given blocks, which are not applied yet. */
    Fleet fleet(String blocks, String archivedTag) throws IOException, InterruptedException {
        writeArchive("first.tar", archivedTag);
        Fleet fleet = new Fleet(directory, "");
        fleet.edit("swarm {}\n", "swarm {}\n" + blocks);
        return fleet;
    }

    void writeArchive(String file, String tag) throws IOException, InterruptedException {
        writeArchive(file, tag, "%x".formatted(tag.hashCode()));
    }

    void writeArchive(String file, String tag, String id) throws IOException, InterruptedException {
        writeArchive(directory, file, tag, id);
    }

    static void writeArchive(Path directory, String file, String tag, String id)
            throws IOException, InterruptedException {
        Files.writeString(
                directory.resolve("manifest.json"),
                "[{\"Config\":\"%s.json\",\"RepoTags\":[\"%s\"]}]".formatted(id, tag));
        Process tar = new ProcessBuilder("tar", "-cf", file, "manifest.json")
                .directory(directory.toFile())
                .start();
        assertThat(tar.waitFor()).isZero();
    }

    /** Applies the topology, checks that the next plan is empty, and returns the apply's output. */
    static String apply(Fleet fleet) {
        String output = fleet.runSuccessfully("apply", "-auto-approve");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
        return output;
    }

    static String plan(Fleet fleet) {
        return fleet.runSuccessfully("plan");
    }

    /** Gives an image further names on the manager, as a pull or a load by hand does. */
    static void nameImage(Fleet fleet, String id, String... names) {
        fleet.world.write(
                "m",
                "/names",
                Stream.of(names).map(name -> "sha256:" + id + " " + name).collect(Collectors.joining("\n")));
        fleet.runSuccessfully("exec", "-host=m", "--", "sh", "-c", "docker load -q -i /names;");
    }

    static String doctor(Fleet fleet) {
        return fleet.runSuccessfully("doctor", "-no-ports");
    }

    static List<String> lookups(Fleet fleet) {
        return fleet.world.engine("m").requests().stream()
                .filter(request -> request.contains("/distribution/"))
                .toList();
    }

    static List<String> deployed(Fleet fleet) {
        return fleet.swarm().objects("services").stream()
                .map(service ->
                        service.at("/Spec/TaskTemplate/ContainerSpec/Image").asString())
                .toList();
    }

    static List<String> taskIds(Fleet fleet) {
        return fleet.swarm().objects("tasks").stream()
                .map(task -> task.path("ID").asString())
                .toList();
    }
}
