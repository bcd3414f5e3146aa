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
 * Contexts of the {@code docker} command, each for one engine and one client, in the store of that command. Which of them are ours is listed in
 * skep's own folder: every apply lets them follow what was renewed, and removes those whose engine or client is gone.
 */
public final class DockerContexts {

    private static final List<String> FILES = List.of("ca.pem", "cert.pem", "key.pem");
    private static final String META = "meta.json";

    private final Path dataDirectory;
    private final Map<String, String> environment;
    private final Path list;

    /** One of ours. */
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

    /** Makes one, or makes ours of that name anew; fails where somebody else has made one of that name. */
    public void create(String name, TlsEngine engine) {
        if (!name.matches("[a-zA-Z0-9][a-zA-Z0-9_.+-]+")) {
            throw new UserError("\"" + name + "\" cannot be the name of a context: letters, digits, _ . + and -.");
        }
        List<Ours> others = new ArrayList<>(ours());
        boolean ours = others.removeIf(each -> each.name().equals(name));
        if (!ours && PrivateFiles.read(meta(name).resolve(META)).isPresent()) {
            throw new UserError("There is a context \"" + name + "\" already, and skep did not make it."
                    + " Choose another name with -name, or type: docker context rm " + name);
        }
        others.add(new Ours(name, engine.name(), engine.client()));
        // Ours before it is there: a kill between the two leaves nothing that nobody removes.
        write(others);
        put(name, engine);
    }

    /** Removes one of ours. */
    public void remove(String name) {
        List<Ours> others = new ArrayList<>(ours());
        if (!others.removeIf(each -> each.name().equals(name))) {
            throw new UserError("skep made no context \"" + name + "\" here."
                    + (others.isEmpty() ? "" : " There is " + String.join(", ", names()) + "."));
        }
        take(name);
        write(others);
    }

    /** The names of ours. */
    List<String> names() {
        return ours().stream().map(Ours::name).toList();
    }

    /** After an apply: they follow. */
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

    /** Where the docker command keeps them: the folder {@code DOCKER_CONFIG}, else {@code .docker} in the home folder. */
    private Path store() {
        String said = environment.getOrDefault("DOCKER_CONFIG", "");
        String home = environment.getOrDefault("HOME", "");
        if (said.isEmpty() && home.isEmpty()) {
            throw new UserError(
                    "Neither DOCKER_CONFIG nor HOME says where the docker command keeps its contexts. Set one of them");
        }
        return (said.isEmpty() ? Path.of(home, ".docker") : Path.of(said)).resolve("contexts");
    }

    /** As the docker command names the folders of a context. */
    private static String id(String name) {
        return Sha256.hex(name.getBytes(StandardCharsets.UTF_8));
    }
}
