package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.ComposeMerger;
import io.skep.swarm.compose.ShellWords;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What runs in a task: image, words, user, limits of its processes. */
final class ContainerConverter {

    private ContainerConverter() {}

    static void lower(ComposeService written) {
        written.scalar("image", "image");
        words(written, "entrypoint", "command");
        words(written, "command", "args");
        written.scalar("user", "user");
        written.scalar("working_dir", "workdir");
        written.scalar("hostname", "hostname");
        written.scalar("tty", "tty");
        written.scalar("stdin_open", "stdin");
        written.scalar("init", "init");
        written.scalar("read_only", "read_only");
        written.scalar("stop_signal", "stop_signal");
        written.scalar("stop_grace_period", "stop_grace_period");
        written.scalar("isolation", "isolation");
        written.scalar("oom_score_adj", "oom_score_adj");
        written.texts("group_add", "groups");
        written.dictionary("sysctls", "sysctls");
        capabilities(written, "cap_add");
        capabilities(written, "cap_drop");
        ulimits(written);
        hosts(written);
        dns(written);
        credentials(written);
    }

    private static void words(ComposeService written, String key, String attribute) {
        written.service().get(key).ifPresent(value -> {
            YamlNode.text(value)
                    .map(text -> split(written, text, value.range()))
                    .orElseGet(() -> Optional.of(YamlNode.texts(value)))
                    .ifPresentOrElse(
                            words -> written.draft().put(attribute, Values.texts(words), key, written.place(key)),
                            () -> written.wrong(
                                    key,
                                    "A quote is not closed. Close it, or write the command as a list.",
                                    value.range()));
        });
    }

    private static Optional<List<String>> split(ComposeService written, String command, SourceRange place) {
        Optional<List<String>> words = ShellWords.split(command);
        Optional<List<String>> withComments = ShellWords.splitWithComments(command);
        if (words.isPresent() && !words.equals(withComments)) {
            written.stack()
                    .reading()
                    .differences()
                    .warn(
                            "skep keeps a word that starts with \"#\", as docker compose does, while docker stack deploy drops the"
                                    + " rest of the line. Quote the word, or remove the comment.",
                            place);
        }
        return words.or(() -> withComments);
    }

    /** The engine's names of capabilities begin with CAP_, people's mostly do not. */
    private static void capabilities(ComposeService written, String key) {
        written.service().get(key).ifPresent(value -> {
            List<String> names = YamlNode.texts(value).stream()
                    .map(name -> name.strip().toUpperCase(Locale.ROOT))
                    .map(name -> name.equals("ALL") || name.startsWith("CAP_") ? name : "CAP_" + name)
                    .toList();
            written.draft().put(key, Values.texts(names), key, written.place(key));
        });
    }

    private static void ulimits(ComposeService written) {
        ComposeService.inner(written.service(), "ulimits").ifPresent(limits -> {
            Map<String, Value> amounts = new TreeMap<>();
            limits.entries().forEach((name, entry) -> {
                String amount = entry.value() instanceof Mapping both
                        ? both.text("soft").orElse("") + ":" + both.text("hard").orElse("")
                        : YamlNode.text(entry.value()).orElse("");
                amounts.put(name, Values.text(amount));
            });
            written.draft().put("ulimits", ComposeService.entries(amounts), "ulimits", written.place("ulimits"));
        });
    }

    /** {@code NAME:ADDRESS} and {@code NAME=ADDRESS}, or a mapping of names to one or several addresses. */
    private static void hosts(ComposeService written) {
        written.service().get("extra_hosts").ifPresent(value -> {
            List<String> hosts = YamlNode.texts(ComposeMerger.hosts(value)).stream()
                    .map(host -> host.replaceFirst(":\\[(.+)]$", ":$1"))
                    .toList();
            written.draft().put("hosts", Values.texts(hosts), "extra_hosts", written.place("extra_hosts"));
        });
    }

    private static void dns(ComposeService written) {
        Map<String, String> attributes = Map.of("dns", "servers", "dns_search", "search", "dns_opt", "options");
        for (String key : List.of("dns", "dns_search", "dns_opt")) {
            written.service()
                    .get(key)
                    .ifPresent(value -> written.draft()
                            .block("dns", key, written.place(key))
                            .ifPresent(dns -> dns.put(
                                    attributes.getOrDefault(key, key),
                                    Values.texts(YamlNode.texts(value)),
                                    key,
                                    written.place(key))));
        }
    }

    private static void credentials(ComposeService written) {
        SourceRange place = written.place("credential_spec");
        ComposeService.inner(written.service(), "credential_spec")
                .ifPresent(spec -> written.draft()
                        .block("privileges", "credential_spec", place)
                        .flatMap(privileges -> privileges.block("credential_spec", "credential_spec", place))
                        .ifPresent(draft -> credentials(written, spec, draft)));
    }

    private static void credentials(ComposeService written, Mapping spec, BlockDraft draft) {
        ComposeService.scalars(spec, draft, "file", "registry");
        SourceRange place = spec.place("config");
        spec.text("config")
                .flatMap(source -> FilesConverter.reference(written, "config", source, place))
                .ifPresent(reference -> draft.put("config", reference, "config", place));
    }
}
