package io.skep.cli.live;

import io.skep.cli.components.Components;
import io.skep.drivers.host.HostSpec;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a live run takes from the user's topology. Every path is absolute, so the values work in another directory.
 *
 * @param driver the settings of the first host with the driver
 * @param engine the settings of that host's engine
 * @param archives the specs of the image archives that the engine refers to
 */
record LiveSettings(Entries driver, Entries engine, List<Entries> archives) {

    /** For these drivers, an image or a checksum may be a file, a URL or the value itself. */
    private static final Set<String> VM_DRIVERS = Set.of("qemu", "virtualbox");

    /** Reads a topology, and adds its sensitive values to the secrets, even if it is not valid. */
    static LiveSettings read(String driverName, Path directory, Map<String, String> environment, LiveSecrets secrets) {
        Topology topology = readTopology(directory, environment, secrets);
        Resource host = topology.resources().values().stream()
                .filter(resource -> resource.address().is(Kinds.HOST))
                .filter(resource -> HostSpec.Stored.of(resource.spec()).driver().equals(driverName))
                .findFirst()
                .orElseThrow(() -> new UserError(
                        "The topology in " + directory + " has no host with the driver " + driverName + "."));
        Optional<Resource> engine =
                Optional.ofNullable(topology.resources().get(host.address().engine()));
        LocalPaths paths = new LocalPaths(directory);
        Entries driver = withDriverPaths(HostSpec.Stored.of(host.spec()).merged(), paths);
        Entries engineSettings =
                engine.map(Resource::spec).orElse(Entries.NONE).with(EngineSpec.RUNNING, Value.NOTHING);
        LiveSettings settings = new LiveSettings(
                secrets.mark(VM_DRIVERS.contains(driverName) ? withVmPaths(driver, paths) : driver),
                secrets.mark(withEnginePaths(engineSettings, paths)),
                engine.stream()
                        .flatMap(found -> found.dependencies().stream())
                        .filter(address -> address.is(Kinds.ARCHIVE))
                        .map(address -> builtIn(paths, topology.spec(address)))
                        .toList());
        settings.missingResource().ifPresent(missing -> {
            throw new UserError(host.address() + " needs " + missing + ", which a live run does not create. Name a"
                    + " topology whose first " + driverName + " host refers to no other resource.");
        });
        return settings;
    }

    LiveSettings withDriverSetting(String name, Value value) {
        return new LiveSettings(driver.with(name, value), engine, archives);
    }

    /** Describes what the settings need from the rest of the user's topology. */
    private Optional<String> missingResource() {
        return Values.textOf(Values.entriesOf(driver, "jump"), "host")
                .or(() -> Values.textOf(driver, "via"))
                .map(host -> "the jump host " + host)
                .or(() -> Stream.concat(Stream.of(driver, engine), archives.stream())
                        .filter(OpaqueValues::containsUnknown)
                        .map(OpaqueValues::describeUnknown)
                        .findFirst());
    }

    private static Topology readTopology(Path directory, Map<String, String> environment, LiveSecrets secrets) {
        Diagnostics problems = new Diagnostics();
        TopologyReader reader = new TopologyReader(Components.real().blocks(), environment, problems);
        Optional<Topology> topology = reader.read(directory, List.of());
        reader.sensitiveValues().secrets().forEach(secrets::add);
        if (topology.isEmpty() || problems.hasErrors()) {
            throw new UserError("The topology in " + directory + " is not valid:"
                    + problems.list().stream()
                            .map(problem -> "\n  " + problem.summary() + ": " + problem.detail())
                            .collect(Collectors.joining()));
        }
        return topology.get();
    }

    private static Entries withDriverPaths(Entries settings, LocalPaths paths) {
        Entries result = withPathsAt(settings, List.of(LocalPaths.EXTRA_KEYS), paths);
        for (String name : LocalPaths.PATH_ATTRIBUTES) {
            result = withPathsAt(withPathsAt(result, List.of(name), paths), List.of("jump", name), paths);
        }
        return result;
    }

    private static Entries withVmPaths(Entries settings, LocalPaths paths) {
        Entries result = withPathsAt(settings, List.of("folders"), paths);
        for (String name : List.of("image", "checksum")) {
            if (Values.revealed(settings.get(name)) instanceof Text(String text) && Files.exists(paths.resolve(text))) {
                result = withPathsAt(result, List.of(name), paths);
            }
        }
        return result;
    }

    private static Entries withEnginePaths(Entries engine, LocalPaths paths) {
        Entries result = withPathsAt(engine, List.of(EngineSpec.PRELOAD), paths);
        for (String block : List.of("archive", "bundle", "script")) {
            result = withPathsAt(result, List.of(block, "file"), paths);
        }
        return result;
    }

    /** A build command expects to run in the directory of its topology. */
    private static Entries builtIn(LocalPaths paths, Entries archive) {
        Entries absolute = withPathsAt(archive, List.of("file"), paths);
        return absolute.with("build", inside(archive.get("build"), build -> {
            if (!(build instanceof Items(var words))) {
                return build;
            }
            List<Value> command = new ArrayList<>(Values.texts(List.of(
                            "sh",
                            "-c",
                            "cd \"$0\" && exec \"$@\"",
                            paths.directory().toString()))
                    .items());
            command.addAll(words);
            return new Items(command);
        }));
    }

    private static Entries withPathsAt(Entries entries, List<String> keys, LocalPaths paths) {
        return (Entries) absolute(entries, keys, paths);
    }

    /** Resolves every string at or below the keys. */
    private static Value absolute(Value value, List<String> keys, LocalPaths paths) {
        return inside(value, plain -> switch (plain) {
            case Entries entries
            when !keys.isEmpty() ->
                entries.with(
                        keys.getFirst(), absolute(entries.get(keys.getFirst()), keys.subList(1, keys.size()), paths));
            case Text(String path) -> Values.text(paths.resolve(path).toString());
            case Value.Unique(var members) -> absolute(Values.texts(List.copyOf(members)), keys, paths);
            default -> OpaqueValues.mapElements(plain, element -> absolute(element, keys, paths));
        });
    }

    /** Changes a value, which stays sensitive if it is. */
    private static Value inside(Value value, UnaryOperator<Value> change) {
        return value instanceof Secret(Value inner, Value.Source source)
                ? new Secret(inside(inner, change), source)
                : change.apply(value);
    }
}
