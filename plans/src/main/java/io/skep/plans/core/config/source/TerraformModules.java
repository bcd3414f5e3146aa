package io.skep.plans.core.config.source;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.install.ProviderVersion;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The modules that {@code tofu init} or {@code terraform init} has installed beside a topology. */
public final class TerraformModules {

    private static final String DIRECTORY = ".terraform/modules";
    private static final String MANIFEST = DIRECTORY + "/modules.json";

    /** One module call. Its key is the names of the calls that lead to it, joined by dots. */
    private record Installed(String key, String source, String version, String directory) {}

    private final Path root;
    private final List<Installed> installed;

    private TerraformModules(Path root, List<Installed> installed) {
        this.root = root;
        this.installed = installed;
    }

    /**
     * Reads what is installed in a topology's directory, which may be nothing.
     *
     * @throws UserError if the manifest is damaged
     */
    public static TerraformModules read(Path root) {
        try {
            return new TerraformModules(
                    root,
                    JsonMapper.shared()
                            .readTree(UserFiles.readText(root.resolve(MANIFEST)))
                            .path("Modules")
                            .valueStream()
                            .map(module -> new Installed(
                                    module.path("Key").asString(""),
                                    module.path("Source").asString(""),
                                    module.path("Version").asString("").replaceFirst("^v", ""),
                                    module.path("Dir").asString("")))
                            .toList());
        } catch (NoSuchFileException _) {
            return new TerraformModules(root, List.of());
        } catch (IOException | JacksonException e) {
            throw new UserError(
                    "Cannot read " + MANIFEST + ": "
                            + (e instanceof IOException cause ? UserFiles.reason(cause) : "it is not valid JSON") + ".",
                    e,
                    NextStep.manual("Delete " + DIRECTORY + ", and run `tofu get` or `terraform get`."));
        }
    }

    /** Returns the newest installed version of a registry's module that the call allows. */
    public Optional<String> version(RegistrySource source) {
        return installed.stream()
                .filter(module -> RegistrySource.parse(module.source())
                        .filter(other -> other.host().equals(source.host())
                                && other.path().equalsIgnoreCase(source.path()))
                        .isPresent())
                .flatMap(module -> ProviderVersion.parse(module.version()).stream())
                .filter(version -> source.versions().allows(version.toString()))
                .max(Comparator.naturalOrder())
                .map(String::valueOf);
    }

    /** Returns the clone of a Git source. Of several calls with one source, only the first has Git's files. */
    public Optional<Path> cloneOf(GitSource source) {
        return installed.stream()
                .filter(module -> isSame(module.source(), source))
                .map(module -> root.resolve(DIRECTORY).resolve(module.key()))
                .filter(clone -> Files.isDirectory(clone.resolve(".git")))
                .findFirst();
    }

    private static boolean isSame(String written, GitSource source) {
        try {
            return GitSource.parse(written)
                    .filter(other ->
                            other.ref().equals(source.ref()) && location(other).equals(location(source)))
                    .isPresent();
        } catch (UserError _) {
            return false; // The topology's sources are valid, so this is none of them.
        }
    }

    /** Terraform records {@code USER@HOST:PATH} and an absolute path as URLs. */
    private static String location(GitSource source) {
        return source.repository().replaceFirst("^\\w+://", "").replaceFirst(":/?", "/");
    }

    /**
     * Returns Terraform's directory for a call, if it has the same files as skep's. It may have more, which the module wrote.
     *
     * @param fetched skep's directory for the call, relative to the topology's
     */
    public Optional<String> copyOf(String key, String fetched) {
        return installed.stream()
                .filter(module -> module.key().equals(key))
                .map(Installed::directory)
                .filter(directory -> hasFilesOf(root.resolve(directory), root.resolve(fetched)))
                .findFirst();
    }

    private static boolean hasFilesOf(Path copy, Path original) {
        try (Stream<Path> paths = Files.walk(original)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                Path relative = original.relativize(file);
                // Terraform leaves out hidden files when it copies a module.
                if (!("/" + relative).contains("/.") && Files.mismatch(file, copy.resolve(relative)) >= 0) {
                    return false;
                }
            }
            return true;
        } catch (IOException | UncheckedIOException _) {
            return false; // A file is missing or unreadable, so the copy cannot stand in.
        }
    }
}
