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
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Builds an engine's spec from its block and its profile, and checks the rules that the schema cannot express. Has no
 * side effects.
 */
public final class EngineSpecReader {
    private static final Set<String> FIELD_NAMES = fieldNames();

    private EngineSpecReader() {}

    /**
     * Returns the block's attributes merged over those of its profile. Maps are merged by key. An attribute that
     * neither sets is absent.
     */
    public static Entries read(Entries body) {
        Entries profile = Values.entriesOf(body, EngineSpec.PROFILE);
        TreeMap<String, Value> spec = new TreeMap<>();
        for (String name : FIELD_NAMES) {
            Value merged = EngineSpec.merge(profile.get(name), body.get(name));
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
            spec.put("proxy", ServiceDropIn.withDefaultNoProxy(proxy));
        }
        spec.put(EngineSpec.RUNNING, EngineSpec.TRUE);
        return Hardening.applyTo(new Entries(spec));
    }

    /** Returns the errors in a block that the schema cannot detect. */
    public static List<String> validate(Entries body) {
        List<String> problems = new ArrayList<>();
        Value profile = Values.revealed(body.get(EngineSpec.PROFILE));
        if (!(profile instanceof Nothing) && !(profile instanceof Entries)) {
            problems.add("\"profile\" must be an engine profile, such as engine.small");
        }
        // Like any reference to a block, a profile reference also holds the block's name and resource address.
        if (profile instanceof Entries reference) {
            Values.textOf(reference, "resource")
                    .filter(resource -> !resource.startsWith(EngineType.KIND + "."))
                    .ifPresent(resource ->
                            problems.add("\"profile\" refers to " + resource + ", which is not an engine profile"));
        }
        Entries spec = read(body);
        if (!(spec.get(Hardening.ATTRIBUTE) instanceof Nothing)) {
            problems.add(Hardening.CANNOT_MERGE_ERROR);
        }
        for (String option : Values.entriesOf(spec, "options").entries().keySet()) {
            if (option.equals("hosts")) {
                problems.add(
                        "\"hosts\" in options conflicts with the engine's service unit. Use tls { listen } instead");
            } else if (DaemonSettings.attributeOf(option).isPresent()) {
                problems.add("options must not contain \"" + option + "\". Use the attribute \""
                        + DaemonSettings.attributeOf(option).orElse("") + "\" instead");
            }
        }
        problems.addAll(SourceValidator.validate(spec));
        problems.addAll(TlsValidator.validate(spec));
        problems.addAll(Rootless.validate(spec));
        Values.textsOf(spec, EngineSpec.USERS).stream()
                .filter(name -> !name.matches("[^-\\s:,/][^\\s:,/]*"))
                .forEach(name -> problems.add("users contains \"" + name + "\", which is not a valid user name"));
        Set<String> variables = Values.entriesOf(spec, "environment").entries().keySet();
        variables.stream()
                .filter(name -> !name.matches("[A-Za-z_][A-Za-z0-9_]*"))
                .forEach(name ->
                        problems.add("environment contains \"" + name + "\", which is not a valid variable name"));
        Set<String> proxyVariables = new TreeSet<>(ServiceDropIn.PROXY_VARIABLES.values());
        proxyVariables.retainAll(variables);
        if (!Values.entriesOf(spec, "proxy").entries().isEmpty()) {
            proxyVariables.forEach(name ->
                    problems.add("\"" + name + "\" in environment conflicts with the proxy block. Remove one of them"));
        }
        return problems;
    }

    private static Set<String> fieldNames() {
        TreeSet<String> names = new TreeSet<>();
        Stream.concat(
                        EngineBlock.SETTINGS.attributes().stream().map(Attribute::name),
                        EngineBlock.SETTINGS.blocks().stream().map(Nested::name))
                .forEach(names::add);
        return names;
    }
}
