package io.skep.swarm.image.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.PinnedSpec;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.fake.FakeSwarmContext;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Platform;
import io.skep.swarm.image.transfer.EngineImages;
import io.skep.swarm.image.transfer.EngineLocation;
import io.skep.swarm.image.transfer.ImageHolders;
import io.skep.swarm.manager.SwarmTeardown;
import io.skep.swarm.warning.ServiceWarnings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests builds and copies against hosts that answer as real engines were seen to. */
class BuildAndCopyTest {
    private static final String REPOSITORY = "localhost:0/shop/app";
    private static final ImageName IMAGE = new ImageName(REPOSITORY + ":1");
    private static final Platform PLATFORM = Platform.parse("linux/amd64");
    private static final String INSPECT = "GET /images/" + REPOSITORY + ":\\w+/json";
    private static final String DESCRIPTION = "{\"Os\":\"linux\",\"Architecture\":\"amd64\"}";
    private static final String HEREDOC = "FROM a\nRUN <<EOF\ntrue\nEOF\n";
    private static final String CONTAINERD = """
            {"OSType":"linux","Architecture":"x86_64","DriverStatus":[["driver-type","io.containerd.snapshotter.v1"]]}""";
    private static final EngineLocation A = new EngineLocation("host.a");
    private static final EngineLocation B = new EngineLocation("host.b");

    private final ScriptedImageHost a = new ScriptedImageHost();
    private final ScriptedImageHost b = new ScriptedImageHost();
    private final ScriptedImageHost target =
            new ScriptedImageHost().onRequest(INSPECT, 200, DESCRIPTION).onRequest("GET /info", 200, CONTAINERD);

    @TempDir
    private Path directory;

    private final FakeSwarmContext context = new FakeSwarmContext(new Ownership("shop", "lineage")) {
        @Override
        public Path directory() {
            return directory;
        }

        @Override
        public Path dataDirectory() {
            return directory.resolve(".skep");
        }
    }.withHost("a", "10.0.0.1", a).withHost("b", "10.0.0.2", b);

    private Entries spec = Values.textEntries(new TreeMap<>(
            Map.of("context", ".", "dockerfile", "Dockerfile", "build_host", "host.a", "repository", REPOSITORY)));

    @Test
    void a_secret_reaches_buildkit_only_through_the_shells_input_and_the_cache_is_pruned() throws Exception {
        spec = spec.with(
                "secrets",
                Entries.NONE.with(
                        "npm", new Value.Secret(Values.text("canary"), new Value.Source("var.npm", Entries.NONE))));

        Entries outputs = build(HEREDOC, 0, "");

        assertThat(a.commands)
                .map(ScriptedImageHost::inputOf)
                .filteredOn(input -> input.contains("canary"))
                .singleElement()
                .asString()
                .contains("DOCKER_BUILDKIT=1")
                .containsPattern("export (\\w+)=canary\nexec docker build .* --secret=id=npm,env=\\1 context-\\w+ ");
        assertThat(a.commands.stream().map(Command::line).toList() + " " + a.requests + outputs)
                .doesNotContain("canary");
        assertThat(a.uploads)
                .singleElement()
                .satisfies(archive -> assertThat(archive).asString().doesNotContain("canary"));
        assertThat(a.requests).anyMatch(request -> request.matches("POST /build/prune.*keep-storage=5368709120.*"));
    }

    @Test
    void a_build_host_gets_the_logins_that_the_build_needs_only_through_the_shells_input() throws Exception {
        context.addCredentials("r.test", RegistryCredentials.of("ann", "canary"));
        context.addCredentials("other.test", RegistryCredentials.of("ann", "unneeded"));
        a.onCommand("cat \"${DOCKER_CONFIG", () -> new CommandResult(0, "{\"proxies\":{}}", ""));

        build("FROM r.test/base:1\n", 0, "");

        assertThat(a.commands)
                .map(ScriptedImageHost::inputOf)
                .filteredOn(input -> input.contains("canary"))
                .singleElement()
                .asString()
                .contains("config='{\"proxies\":{},\"credHelpers\":{\"r.test\":\"skep\"}}'")
                .containsOnlyOnce("canary")
                .doesNotContain("unneeded");
        assertThat(a.commands).map(Command::line).noneMatch(line -> line.contains("canary"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ' > [internal] load metadata for r.test/base:1:' | ERROR: failed to solve: 401 Unauthorized | docker login r.test
            Step 2/3 : FROM $BASE | http: server gave HTTP response to HTTPS client | insecure_registries
            ' > [2/2] RUN curl r.test/base:' | 401 Unauthorized | Fix the build.
            Step 3/3 : COPY --from=0 /a /a | "/a": not found | Fix the build.
            """)
    void a_build_that_cannot_pull_its_base_names_the_cure(String step, String error, String cure) {
        assertThatThrownBy(() -> build("ARG BASE=r.test/base:1\nFROM $BASE\n", 1, step + "\n" + error + "\n"))
                .satisfies(
                        failure -> assertThat(NextStep.of(failure).toString()).contains(cure));
    }

    @Test
    void the_containerd_store_loses_the_cache_beyond_the_limit_that_was_used_least_recently() throws Exception {
        spec = spec.with("cache_limit", Values.number(10));
        a.onRequest("GET /info", 200, CONTAINERD).onRequest("GET /system/df.*", 200, """
                {"BuildCache":[
                  {"ID":"old","Size":6,"Shared":true,"LastUsedAt":"2026-01-01T12:00:00+02:00"},
                  {"ID":"unused","Size":1,"LastUsedAt":null},
                  {"ID":"new","Size":6,"Shared":true,"LastUsedAt":"2026-01-01T11:00:00Z"}]}""");

        build("FROM a", 0, "");

        assertThat(a.requests)
                .filteredOn(request -> request.startsWith("POST"))
                .containsExactly("POST /build/prune?all=true&filters={\"id\":[\"old|unused\"]}");
    }

    @Test
    void the_legacy_builder_is_not_given_what_it_would_ignore() {
        a.onCommand("--help", () -> new CommandResult(1, "", ""));

        assertThatThrownBy(() -> build(HEREDOC, 0, ""))
                .hasMessageContainingAll("a has no BuildKit", "a heredoc (line 2)");
        assertThat(a.uploads).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void the_legacy_builder_keeps_only_the_stages_of_the_latest_build(int status) throws Exception {
        a.onCommand("--help", () -> new CommandResult(1, "", ""));
        a.onRequest("GET /images/json", 200, "[{\"RepoTags\":[\"" + REPOSITORY + "/stages:old\"]}]");
        String output = """
                Step 1/4 : FROM a AS build
                 ---> 000000000000
                Step 2/4 : RUN make
                 ---> Running in ffffffffffff
                 ---> 111111111111
                Step 3/4 : FROM a
                 ---> 222222222222
                """;

        if (status == 0) {
            build("FROM a", status, output);
        } else {
            assertThatThrownBy(() -> build("FROM a", status, output)).hasMessageContaining("exited with status 1");
        }

        assertThat(a.requests)
                .filteredOn(request -> request.startsWith("POST"))
                .map(request -> request.replaceAll("POST /images/|/tag\\?.*", ""))
                .isEqualTo(List.of("111111111111", "222222222222").subList(0, 1 + status));
        assertThat(a.requests).contains("DELETE /images/" + REPOSITORY + "/stages:old?force=true");
    }

    @Test
    void an_image_of_an_earlier_release_gets_another_tag_only_if_the_legacy_builder_got_it_wrong() throws Exception {
        context.addOutputs(Address.of("node_images", "b"), NodeBuilds.OUTPUTS);
        b.onRequest(INSPECT, 200, "{\"Comment\":\"\"}");
        assertThat(changesDigestOfEarlierRelease("FROM a")).isFalse();
        assertThat(changesDigestOfEarlierRelease(HEREDOC)).isTrue();

        b.onRequest(INSPECT, 200, "{\"Comment\":\"buildkit.dockerfile.v0\"}");
        assertThat(changesDigestOfEarlierRelease(HEREDOC)).isFalse();
        context.makeUnreachable("b");
        assertThat(changesDigestOfEarlierRelease(HEREDOC)).isFalse();
    }

    @Test
    void an_archive_counts_as_loaded_in_the_containerd_store_if_the_content_is_the_same() throws Exception {
        Path file = Files.writeString(
                directory.resolve("base.tar"),
                tar(Map.of(
                        "manifest.json", "[{\"Config\":\"ab.json\",\"RepoTags\":[\"base:1\"]}]",
                        "ab.json", "{\"rootfs\":{\"diff_ids\":[\"sha256:1\"]}}")),
                StandardCharsets.ISO_8859_1);
        for (String layer : List.of("sha256:1", "sha256:2")) {
            a.onRequest(
                    "GET /images/base:1/json",
                    200,
                    "{\"Id\":\"sha256:9\",\"RootFS\":{\"Layers\":[\"" + layer + "\"]}}");

            assertThat(new EngineImages(A.reader(context)).hasAllOf(file)).isEqualTo(layer.equals("sha256:1"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST /images/load.*     | 200 | {"stream":"Error unpacking image app: no space left on device"}
            POST /containers/create | 500 | {"message":"no space left on device"}
            """)
    void an_image_that_cannot_be_unpacked_fails_the_copy_and_is_removed(String request, int status, String body) {
        target.onRequest(request, status, body);

        assertThatThrownBy(() -> copyFrom(EngineLocation.SIMULATED))
                .hasMessageContaining("no space left on device")
                .satisfies(
                        failure -> assertThat(NextStep.of(failure)).contains(NextStep.manual("Free disk space on c.")));
        assertThat(target.requests.getLast()).isEqualTo("DELETE /images/" + IMAGE.text() + "?force=true");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void all_layers_are_sent_if_the_target_could_not_export_the_image_without_them(boolean complete) throws Exception {
        String layer = Sha256.hex(IMAGE.text().getBytes(StandardCharsets.UTF_8));
        target.onRequest("GET /images/json", 200, "[{\"Id\":\"old\",\"RepoTags\":[\"" + REPOSITORY + ":0\"]}]")
                .onRequest("GET /images/old/json", 200, "{\"RootFS\":{\"Layers\":[\"sha256:" + layer + "\"]}}")
                .onRequest(
                        "GET /images/.*/get",
                        200,
                        tar(Map.of("blobs/sha256/" + (complete ? layer : "manifest"), "{}")));

        copyFrom(EngineLocation.SIMULATED);

        assertThat(context.lines())
                .filteredOn(line -> line.startsWith("sending"))
                .map(line -> line.substring(0, "sending 0".length()))
                .isEqualTo(complete ? List.of("sending 0") : List.of("sending 0", "sending 1"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_engine_that_cannot_export_the_image_gives_way_to_another_or_supplies_its_files(boolean hasOther)
            throws Exception {
        a.onRequest(INSPECT, 200, "{\"Os\":\"\"}").onRequest("GET /containers/skep-.*", 200, "{}");
        a.onRequest("GET /info", 200, CONTAINERD);
        a.files.put("manifest.json", "null".getBytes(StandardCharsets.UTF_8));
        b.onRequest(INSPECT, hasOther ? 200 : 404, DESCRIPTION);
        b.files.put("manifest.json", "[{\"Config\":\"config\"}]".getBytes(StandardCharsets.UTF_8));
        b.files.put("config", "{}".getBytes(StandardCharsets.UTF_8));

        copyFrom(A, B);

        assertThat(target.requests).anyMatch(request -> request.startsWith("POST /images/load"));
        assertThat(a.requests.stream().anyMatch(request -> request.endsWith("/export")))
                .isNotEqualTo(hasOther);
    }

    @Test
    void an_image_that_only_a_silent_node_may_have_is_missing_as_long_as_its_builder_answers() throws Exception {
        context.addOutputs(Address.of("node_images", "b"), NodeBuilds.OUTPUTS);
        ImageOutputs built = ImageOutputs.of(Entries.NONE.with(ImageOutputs.BUILDER, Values.text(A.id())));
        a.onRequest(INSPECT, 404, "{\"message\":\"No such image\"}");

        context.makeUnreachable("b");
        assertThat(ImageSearch.run(context, IMAGE, built).askedAllNodes()).isTrue();

        context.makeUnreachable("a");
        assertThat(ImageSearch.run(context, IMAGE, built).askedAllNodes()).isFalse();
    }

    @Test
    void a_plan_warns_of_a_build_host_that_does_not_answer() throws Exception {
        write("FROM scratch");
        Address image = Address.of("image", "app");
        context.setObserved(Address.of("host", "a"), new Observed.Present(Entries.NONE, Entries.NONE));
        a.onCommand("uname", () -> new CommandResult(255, "", "connection closed"));

        PinnedSpec pinned = new ImageType(BuilderSetup.NONE, SwarmTeardown.NEVER)
                .pin(
                        context,
                        new Resource(image, spec, new TreeSet<>(), "main.hcl:1:1"),
                        new RefreshTarget(image, Optional.of(spec), Optional.empty(), Entries.NONE),
                        new Observed.Absent());

        ExpectedWarnings.assertRaised(ServiceWarnings.BUILD_ENGINE_UNREACHABLE, pinned.diagnostics());
    }

    private void copyFrom(EngineLocation... sources) throws Exception {
        new ImageHolders(List.of(sources), IMAGE, PLATFORM).copyTo(context, new EngineApi("c", target));
    }

    private Entries build(String dockerfile, int status, String output) throws Exception {
        a.onCommand("exec docker build", () -> {
            a.onRequest(INSPECT, 200, DESCRIPTION);
            return new CommandResult(status, output, "");
        });
        Entries pinned = spec.with("context_digest", Values.text(write(dockerfile)));
        return new BuildImage(Address.of("image", "app"), pinned, Entries.NONE, 0).run(context);
    }

    private boolean changesDigestOfEarlierRelease(String dockerfile) throws Exception {
        String digest = write(dockerfile);
        Entries outputs = Values.textEntries(
                new TreeMap<>(Map.of("name", IMAGE.text(), "builder", "host.a", "context_digest", digest)));
        RefreshTarget stored =
                new RefreshTarget(Address.of("image", "app"), Optional.of(spec), Optional.of(spec), outputs);
        return !PinnedContext.read(context, spec, stored).get("context_digest").equals(Values.text(digest));
    }

    private String write(String dockerfile) throws IOException {
        Files.writeString(directory.resolve("Dockerfile"), dockerfile);
        return ImageSpec.shortDigest(ImageSpec.of(spec).files(directory));
    }

    /** Returns an archive with one character for each byte. */
    private static String tar(Map<String, String> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            for (Map.Entry<String, String> file : new TreeMap<>(files).entrySet()) {
                TarArchiveEntry entry = new TarArchiveEntry(file.getKey());
                entry.setSize(file.getValue().length());
                tar.putArchiveEntry(entry);
                tar.write(file.getValue().getBytes(StandardCharsets.ISO_8859_1));
                tar.closeArchiveEntry();
            }
        }
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }
}
