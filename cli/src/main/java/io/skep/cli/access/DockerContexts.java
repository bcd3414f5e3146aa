package io.skep.cli.access;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.provision.tls.PrivateFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Manages Docker CLI contexts in the CLI's own context store. Each context connects one client to one engine.
 *
 * <p>The contexts that skep created are listed in its data directory. Every apply updates them with renewed
 * certificates, and removes those whose engine or client no longer exists.
 */
public final class DockerContexts {

    private static final List<String> FILES = List.of("ca.pem", "cert.pem", "key.pem");
    private static final String META = "meta.json";

    private final Path dataDirectory;
    private final Map<String, String> environment;
    private final Path list;

    /** A context that skep created, stored as one line of the index file. */
    private record Ours(String name, String host, String client) {

        String line() {
            return name + " " + host + " " + client;
        }
    }

    public DockerContexts(Path dataDirectory, Map<String, String> environment) {
        this.dataDirectory = dataDirectory;
        this.environment = environment;
        this.list = dataDirectory.resolve("contexts");
    }

    /**
     * Creates a context, or overwrites the context of that name if skep created it.
     *
     * @throws UserError if the name is invalid, or belongs to a context that skep did not create
     */
    public void create(String name, TlsEngine engine) {
        if (!name.matches("[a-zA-Z0-9][a-zA-Z0-9_.+-]+")) {
            throw new UserError("Invalid context name \"" + name + "\". Use at least two characters, starting with a letter or digit." + " Allowed are letters, digits, \"_\", \".\", \"+\" and \"-\".");
        }
        List<Ours> others = new ArrayList<>(ours());
        boolean ours = others.removeIf(each -> each.name().equals(name));
        if (!ours && PrivateFiles.read(meta(name).resolve(META)).isPresent()) {
            throw new UserError("Docker context \"" + name + "\" already exists and was not created by skep." + " Choose another name with -name, or run `docker context rm " + name + "`.");
        }
        others.add(new Ours(name, engine.name(), engine.client()));
        // List the context before creating it, so that a crash in between cannot leave an untracked context behind.
        write(others);
        put(name, engine);
    }

    /** Removes a context that skep created. */
    public void remove(String name) {
        List<Ours> others = new ArrayList<>(ours());
        if (!others.removeIf(each -> each.name().equals(name))) {
            throw new UserError("Docker context \"" + name + "\" was not created by skep in this workspace." + (others.isEmpty() ? "" : " Contexts created by skep: " + String.join(", ", names()) + "."));
        }
        take(name);
        write(others);
    }

    /** Returns the names of the contexts that skep created. */
    List<String> names() {
        return ours().stream().map(Ours::name).toList();
    }

    /** Updates skep's contexts after an apply, and removes those whose engine or client can no longer be found. */
    public void follow(State state, TlsEngineLookup engines) {
        List<Ours> all = ours();
        if (all.isEmpty()) {
            return;
        }
        List<Ours> left = new ArrayList<>();
        for (Ours each : all) {
            try {
                put(each.name(), engines.find(state, Optional.of(each.host()), Optional.of(each.client())));
                left.add(each);
            } catch (UserError gone) {
                take(each.name());
            }
        }
        write(left);
    }

    private void put(String name, TlsEngine engine) {
        for (String file : FILES) {
            PrivateFiles.write(
                    tls(name).resolve(file),
                    PrivateFiles.read(engine.files().resolve(file)).orElse(""));
        }
        PrivateFiles.write(
                meta(name).resolve(META),
                JsonMapper.shared()
                        .writeValueAsString(Map.of(
                                "Name",
                                name,
                                "Metadata",
                                Map.of("Description", "Made by skep for " + engine.client() + " on " + engine.name()),
                                "Endpoints",
                                Map.of("docker", Map.of("Host", engine.endpoint(), "SkipTLSVerify", false)))));
    }

    private void take(String name) {
        PrivateFiles.remove(meta(name), META);
        PrivateFiles.remove(tls(name), FILES.toArray(String[]::new));
        PrivateFiles.remove(store().resolve("tls").resolve(id(name)));
    }

    private List<Ours> ours() {
        return PrivateFiles.read(list)
                .orElse("")
                .lines()
                .map(line -> line.split(" ", 3))
                .filter(words -> words.length == 3)
                .map(words -> new Ours(words[0], words[1], words[2]))
                .toList();
    }

    private void write(List<Ours> all) {
        if (all.isEmpty()) {
            PrivateFiles.remove(dataDirectory, String.valueOf(list.getFileName()));
        } else {
            PrivateFiles.write(
                    list, String.join("\n", all.stream().map(Ours::line).toList()) + "\n");
        }
    }

    private Path meta(String name) {
        return store().resolve("meta").resolve(id(name));
    }

    private Path tls(String name) {
        return store().resolve("tls").resolve(id(name)).resolve("docker");
    }

    /**
     * Returns the Docker CLI's context store, which is under {@code DOCKER_CONFIG} if that is set and otherwise under
     * {@code ~/.docker}.
     */
    private Path store() {
        String said = environment.getOrDefault("DOCKER_CONFIG", "");
        String home = environment.getOrDefault("HOME", "");
        if (said.isEmpty() && home.isEmpty()) {
            throw new UserError(
                    "Cannot locate the Docker context store because neither DOCKER_CONFIG nor HOME is set. Set one of them.");
        }
        return (said.isEmpty() ? Path.of(home, ".docker") : Path.of(said)).resolve("contexts");
    }

    /** Returns the directory name that the Docker CLI uses for a context. */
    private static String id(String name) {
        return Sha256.hex(name.getBytes(StandardCharsets.UTF_8));
    }
}
