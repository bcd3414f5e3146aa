package io.skep.provision.engine;




import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Nested;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.daemon.Hardening;
import io.skep.provision.engine.daemon.Rootless;
import io.skep.provision.engine.daemon.ServiceDropIn;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.tls.ServerCertificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Builds an engine's spec from its block and its profile, and validates it beyond the schema. Pure. */
public final class EngineSpecReader {
    private static final Set<String> NAMES = names();

    private EngineSpecReader() {}

    /** What is written in the block over what its profile says; maps by key. What neither says is absent. */
    public static Entries of(Entries body) {
        Entries profile = Values.entriesOf(body, EngineSpec.PROFILE);
        TreeMap<String, Value> spec = new TreeMap<>();
        for (String name : NAMES) {
            Value merged = EngineSpec.merged(profile.get(name), body.get(name));
            if (!(merged instanceof Nothing)) {
                spec.put(name, merged);
            }
        }
        if (spec.get("data_root") instanceof Value.Text(String root) && root.length() > 1) {
            spec.put("data_root", Values.text(root.replaceFirst("/+$", "")));
        }
        if (spec.get(EngineSpec.TLS) instanceof Entries tls) {
            spec.put(EngineSpec.TLS, tls.with(EngineSpec.CERTIFICATE, Values.text(ServerCertificate.VALID)));
        }
        if (spec.get("proxy") instanceof Entries proxy) {
            spec.put("proxy", ServiceDropIn.withNear(proxy));
        }
        spec.put(EngineSpec.RUNNING, EngineSpec.TRUE);
        return Hardening.under(new Entries(spec));
    }

    /** What is wrong with a block beyond its schema. */
    public static List<String> problems(Entries body) {
        List<String> problems = new ArrayList<>();
        Value profile = Values.revealed(body.get(EngineSpec.PROFILE));
        if (!(profile instanceof Nothing) && !(profile instanceof Entries)) {
            problems.add("\"profile\" must be an engine profile, such as engine.small");
        }
        // A reference also holds what every block's value holds: its name, and which resource it is.
        if (profile instanceof Entries referred) {
            Values.textOf(referred, "resource")
                    .filter(resource -> !resource.startsWith(EngineType.KIND + "."))
                    .ifPresent(resource -> problems.add("\"profile\" is " + resource + ", which is no engine profile"));
        }
        Entries spec = of(body);
        if (!(spec.get(Hardening.ATTRIBUTE) instanceof Nothing)) {
            problems.add(Hardening.UNFIT);
        }
        for (String option : Values.entriesOf(spec, "options").entries().keySet()) {
            if (option.equals("hosts")) {
                problems.add("\"hosts\" in options clashes with the engine's service; write tls { listen } instead");
            } else if (DaemonSettings.attributeOf(option).isPresent()) {
                problems.add("options has \"" + option + "\"; write it as \""
                        + DaemonSettings.attributeOf(option).orElse("") + "\" instead");
            }
        }
        problems.addAll(SourceValidator.of(spec));
        problems.addAll(TlsValidator.of(spec));
        problems.addAll(Rootless.problems(spec));
        Values.textsOf(spec, EngineSpec.USERS).stream()
                .filter(name -> !name.matches("[^-\\s:,/][^\\s:,/]*"))
                .forEach(name -> problems.add("users has \"" + name + "\", which is no name of a user"));
        Set<String> variables = Values.entriesOf(spec, "environment").entries().keySet();
        variables.stream()
                .filter(name -> !name.matches("[A-Za-z_][A-Za-z0-9_]*"))
                .forEach(name -> problems.add("environment has \"" + name + "\", which is no name of a variable"));
        Set<String> proxied = new TreeSet<>(ServiceDropIn.PROXIES.values());
        proxied.retainAll(variables);
        if (!Values.entriesOf(spec, "proxy").entries().isEmpty()) {
            proxied.forEach(name -> problems.add("environment has \"" + name + "\" beside a proxy block; keep one"));
        }
        return problems;
    }

    private static Set<String> names() {
        TreeSet<String> names = new TreeSet<>();
        Stream.concat(
                        EngineBlock.SETTINGS.attributes().stream().map(Attribute::name),
                        EngineBlock.SETTINGS.blocks().stream().map(Nested::name))
                .forEach(names::add);
        return names;
    }
}
