package io.skep.plans.provider.install;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Finds a host's token where OpenTofu does: in a variable, in the file of {@code tofu login}, or in the CLI configuration. */
record RegistryTokens(Map<String, String> environment, Consumer<String> progress) {

    private static final String PREFIX = "TF_TOKEN_";

    static String variable(String host) {
        return PREFIX + host.replace("-", "__").replace('.', '_').replace(':', '_');
    }

    Optional<String> of(String host) {
        Optional<String> token = inEnvironment(host)
                .or(() -> files().stream()
                        .filter(Files::isRegularFile)
                        .flatMap(file -> inFile(file, host))
                        .filter(value -> !value.isEmpty())
                        .findFirst());
        if (token.filter(value -> !value.matches("\\p{Print}+")).isPresent()) {
            // The HTTP client would put the value into its error.
            throw new UserError(
                    (inEnvironment(host).isPresent() ? variable(host) : "The stored token of " + host)
                            + " has a character that a token cannot have.",
                    NextStep.manual(
                            "Set " + variable(host) + " to the token alone, on one line and in printable ASCII."));
        }
        return token;
    }

    /** Terraform accepts a host's name in any case, with its dots and hyphens encoded or not. */
    private Optional<String> inEnvironment(String host) {
        return environment.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(PREFIX)
                        && variable(entry.getKey().substring(PREFIX.length())).equalsIgnoreCase(variable(host)))
                .map(entry -> entry.getValue().strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    /** Returns the files that may hold tokens, from highest to lowest precedence. */
    private List<Path> files() {
        List<Path> named = under("TF_CLI_CONFIG_FILE", "").toList();
        return named.isEmpty()
                ? Stream.concat(
                                under("HOME", ".terraform.d/credentials.tfrc.json", ".tofurc", ".terraformrc"),
                                under("XDG_CONFIG_HOME", "opentofu/credentials.tfrc.json", "opentofu/tofurc"))
                        .toList()
                : named;
    }

    private Stream<Path> under(String variable, String... names) {
        String directory = environment.getOrDefault(variable, "");
        return directory.isEmpty() ? Stream.empty() : Stream.of(names).map(name -> Path.of(directory, name));
    }

    /** These files belong to other programs, so one that cannot be read does not stop a download that needs no token. */
    private Stream<String> inFile(Path file, String host) {
        try {
            String text = UserFiles.readText(file);
            if (text.stripLeading().startsWith("{")) {
                return JsonMapper.shared()
                        .readTree(text)
                        .path("credentials")
                        .propertyStream()
                        .filter(entry -> entry.getKey().equalsIgnoreCase(host))
                        .map(entry -> entry.getValue().path("token").asString(""));
            }
            // The file is in HCL 1, so its other settings may not parse.
            return HclSyntax.parseHcl(new SourceFile(file.toString(), text), new Diagnostics()).body().blocks().stream()
                    .filter(block -> block.type().equals("credentials")
                            && block.labels().stream()
                                    .anyMatch(label -> label.text().equalsIgnoreCase(host)))
                    .flatMap(block -> block.body().attribute("token").stream())
                    .map(token -> token.expression() instanceof Literal.Text(String value, var _) ? value : "");
        } catch (IOException | JacksonException e) {
            // A parser's message would quote the file.
            progress.accept("Warning: Cannot read tokens from " + file + ": "
                    + (e instanceof IOException cause ? UserFiles.reason(cause) : "it is not valid JSON") + ".");
            return Stream.empty();
        }
    }
}
