package io.skep.cli.live;

import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.hcl.data.YamlInput;
import io.skep.plans.local.HomeDirectory;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.JsonSchema;

/**
 * The secrets that a live run keeps out of its output. Its report is meant for strangers, so it hides more than skep
 * does: also user data, the contents of credential files, and whatever is named like a credential.
 */
final class LiveSecrets {

    private static final Pattern SECRET_NAME = Pattern.compile("(?i).*(token|secret|password|passphrase"
            + "|(api|access|private|cloudstack|unlock)[_-]?key(_id)?|credential_id|user[_-]?data|startup-script)");

    /** A line of an INI file, or of a YAML file that does not parse. */
    private static final Pattern ASSIGNMENT =
            Pattern.compile("(?m)^\\h*[\"']?([\\w-]+)[\"']?\\h*[:=]\\h*[\"']?(.+?)[\"']?,?\\h*$");

    /** A key whose end was cut off takes the rest of the text with it. */
    private static final Pattern PRIVATE_KEY =
            Pattern.compile("(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(-----END [A-Z ]*PRIVATE KEY-----|\\z)");

    private static final Pattern URL_CREDENTIALS = Pattern.compile("(?<=://)[^/\\s\"]+(?=@)");

    /** A JSON Web Token, such as the one in the file that {@code AWS_WEB_IDENTITY_TOKEN_FILE} names. */
    private static final Pattern WEB_TOKEN = Pattern.compile("eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]+");

    private final Redactor redactor = new Redactor();

    /** Adds the credentials in an environment, and in the files that drivers read with it. */
    void addCredentials(Map<String, String> environment) throws IOException {
        environment.forEach(this::addIfNamedSecret);
        for (Path file : credentialFiles(environment)) {
            // A driver gets no secret from a file that it cannot read.
            if (Files.isRegularFile(file) && Files.isReadable(file)) {
                addCredentialFile(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            }
        }
    }

    void add(Value secret) {
        redactor.register(secret);
    }

    /** Returns the settings with everything that is named like a secret made sensitive, and adds all their secrets. */
    Entries mark(Entries settings) {
        Entries marked = (Entries) markNamed(settings);
        redactor.registerSecretsIn(marked);
        return marked;
    }

    /** Also removes join tokens, web tokens, private keys and the credentials in URLs, which need not be known. */
    String redact(String text) {
        // Keys go first: if a known key's first line were replaced, an unknown key would no longer be recognized.
        String redacted = redactor.redact(PRIVATE_KEY.matcher(text).replaceAll(Redactor.PLACEHOLDER));
        for (Pattern shape : List.of(URL_CREDENTIALS, WEB_TOKEN)) {
            redacted = shape.matcher(redacted).replaceAll(Redactor.PLACEHOLDER);
        }
        return redacted;
    }

    static boolean endsInPrivateKey(String text) {
        return PRIVATE_KEY.matcher(text).results().anyMatch(key -> key.group(1).isEmpty());
    }

    private static Value markNamed(Value value) {
        if (!(value instanceof Entries(var entries))) {
            return OpaqueValues.mapElements(value, LiveSecrets::markNamed);
        }
        TreeMap<String, Value> marked = new TreeMap<>(entries);
        marked.replaceAll((name, inner) ->
                inner instanceof Value.Text && SECRET_NAME.matcher(name).matches()
                        ? new Secret(inner, new Value.Source(name, Entries.NONE))
                        : markNamed(inner));
        return new Entries(marked);
    }

    private void addIfNamedSecret(String name, String value) {
        if (SECRET_NAME.matcher(name).matches()) {
            add(Values.text(value));
        }
    }

    private void addCredentialFile(String text) {
        ASSIGNMENT.matcher(text).results().forEach(line -> addIfNamedSecret(line.group(1), line.group(2)));
        addNamedSecrets(asYaml(text));
    }

    /** Returns the text itself if it is neither YAML nor JSON. */
    private static @Nullable Object asYaml(String text) {
        try {
            return YamlInput.load(text, new JsonSchema());
        } catch (YamlEngineException e) {
            return text;
        }
    }

    private void addNamedSecrets(@Nullable Object document) {
        if (document instanceof Map<?, ?> map) {
            map.forEach((name, value) -> {
                if (value instanceof String || value instanceof Number) {
                    addIfNamedSecret(String.valueOf(name), value.toString());
                }
                addNamedSecrets(value);
            });
        }
    }

    private static List<Path> credentialFiles(Map<String, String> environment) {
        Path home = HomeDirectory.of(environment);
        Path config = Path.of(environment.getOrDefault("XDG_CONFIG_HOME", home + "/.config"));
        Path gcloud = Path.of(environment.getOrDefault("CLOUDSDK_CONFIG", home + "/.config/gcloud"));
        List<Path> files = new ArrayList<>(List.of(
                Path.of(environment.getOrDefault("AWS_SHARED_CREDENTIALS_FILE", home + "/.aws/credentials")),
                Path.of(environment.getOrDefault("AWS_CONFIG_FILE", home + "/.aws/config")),
                gcloud.resolve("application_default_credentials.json")));
        Stream.of("GOOGLE_APPLICATION_CREDENTIALS", "OS_CLIENT_CONFIG_FILE", "OS_CLIENT_SECURE_FILE")
                .flatMap(name -> Stream.ofNullable(environment.get(name)))
                .forEach(path -> files.add(Path.of(path)));
        if (environment.containsKey("OS_CLOUD")) {
            for (Path directory : List.of(Path.of(""), config.resolve("openstack"), Path.of("/etc/openstack"))) {
                Stream.of("clouds.yaml", "clouds.yml", "secure.yaml", "secure.yml")
                        .forEach(name -> files.add(directory.resolve(name)));
            }
        }
        return files;
    }
}
