package io.skep.cli.access;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.terminal.JsonWriter;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.provision.tls.PrivateFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Manages contexts in the Docker CLI's context store, each for one engine and one client. The contexts that skep
 * created are listed in its data directory. Every apply updates them with renewed certificates, and removes those whose
 * engine or client no longer exists.
 */
public final class DockerContexts {

    private static final List<String> FILES = List.of("ca.pem", "cert.pem", "key.pem");
    private static final String META = "meta.json";

    private final SkepCommand skep;
    private final Path list;

    /** A context that skep created. */
    private record Ours(String name, String host, String client) {

        String line() {
            return name + " " + host + " " + client;
        }
    }

    public DockerContexts(SkepCommand skep) {
        this.skep = skep;
        this.list = skep.ownFolder().resolve("contexts");
    }

    /**
     * Creates a context, or overwrites the one that skep created under that name.
     *
     * @throws UserError if the name is invalid or belongs to a context that skep did not create
     */
    public void create(String name, TlsEngine engine) {
        if (!name.matches("[a-zA-Z0-9][a-zA-Z0-9_.+-]+")) {
            throw new UserError("\"" + name + "\" is not a valid context name. Use only letters, digits, _ . + and -.");
        }
        List<Ours> others = new ArrayList<>(ours());
        boolean ours = others.removeIf(each -> each.name().equals(name));
        if (!ours && PrivateFiles.read(meta(name).resolve(META)).isPresent()) {
            throw new UserError("Docker context \"" + name + "\" already exists, and skep did not create it." + " Choose another name with -name, or run `docker context rm " + name + "`.");
        }
        others.add(new Ours(name, engine.name(), engine.client()));
        // List the context before creating it, so that a kill in between cannot leave an untracked context behind.
        write(others);
        put(name, engine);
    }

    /** Removes a context that skep created. */
    public void remove(String name) {
        List<Ours> others = new ArrayList<>(ours());
        if (!others.removeIf(each -> each.name().equals(name))) {
            throw new UserError("skep did not create a context named \"" + name + "\" for this topology." + (others.isEmpty() ? "" : " Managed contexts: " + String.join(", ", names()) + "."));
        }
        take(name);
        write(others);
    }

    /** Returns the names of the contexts that skep created. */
    List<String> names() {
        return ours().stream().map(Ours::name).toList();
    }

    /** Updates the managed contexts after an apply, and removes those whose engine or client no longer exists. */
    public void follow(State state) {
        List<Ours> all = ours();
        if (all.isEmpty()) {
            return;
        }
        List<Ours> left = new ArrayList<>();
        for (Ours each : all) {
            try {
                put(each.name(), TlsEngine.of(skep, state, Optional.of(each.host()), Optional.of(each.client())));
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
                JsonWriter.text(Map.of(
                        "Name",
                        name,
                        "Metadata",
                        Map.of("Description", "Created by skep for " + engine.client() + " on " + engine.name()),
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
            PrivateFiles.remove(skep.ownFolder(), String.valueOf(list.getFileName()));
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

    /** Returns the Docker CLI's context store, which is in {@code DOCKER_CONFIG} or else in {@code ~/.docker}. */
    private Path store() {
        Map<String, String> environment = skep.around().environment();
        String said = environment.getOrDefault("DOCKER_CONFIG", "");
        String home = environment.getOrDefault("HOME", "");
        if (said.isEmpty() && home.isEmpty()) {
            throw new UserError(
                    "Cannot locate the Docker context store: neither DOCKER_CONFIG nor HOME is set. Set one of them.");
        }
        return (said.isEmpty() ? Path.of(home, ".docker") : Path.of(said)).resolve("contexts");
    }

    /** Returns the directory name that the Docker CLI uses for a context. */
    private static String id(String name) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(name.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("SHA-256 is not available in this Java runtime", missing);
        }
    }
}
