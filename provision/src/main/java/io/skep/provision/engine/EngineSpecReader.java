package io.skep.provision.engine;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Nested;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.daemon.ServiceDropIn;
import io.skep.provision.engine.daemon.security.Hardening;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.EngineVersion;
import io.skep.provision.engine.spec.ListenAddress;
import io.skep.provision.engine.spec.PruneSpec;
import io.skep.provision.tls.ServerCertificate;
import io.skep.provision.tls.SubjectAltNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
        // A stopped engine then differs from its spec, so the plan starts it.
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
        Entries values = read(body);
        EngineSpec spec = EngineSpec.of(values);
        // read() removes this attribute once it has merged the hardened settings into the options.
        if (!(values.get(EngineSpec.HARDENING) instanceof Nothing)) {
            problems.add(Hardening.CANNOT_MERGE_ERROR);
        }
        for (String option : spec.options().known().entries().keySet()) {
            if (option.equals("hosts")) {
                problems.add(
                        "\"hosts\" in options conflicts with the engine's service unit. Use tls { listen } instead");
            } else if (DaemonSettings.attributeOf(option).isPresent()) {
                problems.add("options must not contain \"" + option + "\". Use the attribute \""
                        + DaemonSettings.attributeOf(option).orElse("") + "\" instead");
            }
        }
        problems.addAll(validateSource(values, spec));
        problems.addAll(validateTls(spec));
        PruneSpec.problem(values).ifPresent(problems::add);
        problems.addAll(validateRootless(values, spec));
        spec.users().known().stream()
                .filter(name -> !name.matches("[^-\\s:,/][^\\s:,/]*"))
                .forEach(name -> problems.add("users contains \"" + name + "\", which is not a valid user name"));
        Set<String> variables = spec.environment().known().entries().keySet();
        variables.stream()
                .filter(name -> !name.matches("[A-Za-z_][A-Za-z0-9_]*"))
                .forEach(name ->
                        problems.add("environment contains \"" + name + "\", which is not a valid variable name"));
        Set<String> proxyVariables = new TreeSet<>(ServiceDropIn.PROXY_VARIABLES.values());
        proxyVariables.retainAll(variables);
        if (hasBlock(values, "proxy")) {
            proxyVariables.forEach(name ->
                    problems.add("\"" + name + "\" in environment conflicts with the proxy block. Remove one of them"));
        }
        return problems;
    }

    private static Set<String> fieldNames() {
        TreeSet<String> names = new TreeSet<>();
        Stream.concat(
                        EngineSpec.SCHEMA.attributes().stream().map(Attribute::name),
                        EngineSpec.SCHEMA.blocks().stream().map(Nested::name))
                .forEach(names::add);
        return names;
    }

    private static List<String> validateRootless(Entries values, EngineSpec spec) {
        List<String> problems = new ArrayList<>();
        spec.rootlessUser()
                .known()
                .filter(name -> name.equals("root") || !name.matches("[A-Za-z_][A-Za-z0-9_.-]*"))
                .ifPresent(name ->
                        problems.add("rootless must be the name of a user other than root, but is \"" + name + "\""));
        if (spec.isRootless() && spec.tls().isPresent()) {
            problems.add("rootless conflicts with the tls block, because a rootless engine is reached only over SSH."
                    + " Remove one of them");
        }
        if (spec.isRootless() && !Values.itemsOf(values, EngineSpec.USERS).isEmpty()) {
            problems.add("rootless conflicts with users, because a rootless engine belongs to a single user."
                    + " Remove one of them");
        }
        return problems;
    }

    private static boolean hasBlock(Entries values, String name) {
        return values.get(name) instanceof Entries block && !block.entries().isEmpty();
    }

    /**
     * Returns whether the spec names this source. Fails if the source is unknown, because a
     * source's block cannot be validated without it.
     */
    private static boolean hasSource(EngineSpec spec, EngineSource source) {
        return spec.source().require().equals(Optional.of(source));
    }

    private static List<String> validateSource(Entries values, EngineSpec spec) {
        List<String> problems = new ArrayList<>();
        spec.version()
                .known()
                .filter(text -> !EngineVersion.isValidConstraint(text))
                .ifPresent(text ->
                        problems.add("version \"" + text + "\" is not valid. Use a full version, a prefix (\"28.5\")"
                                + " or a range (\"~> 28.5\" for 28.5 and later 28.x versions, or \">= 28\")"));
        if (hasBlock(values, EngineSource.REPOSITORY)) {
            if (!hasSource(spec, EngineSource.DOCKER)) {
                problems.add("the repository block applies only to Docker's packages. Set source = \"docker\"");
            }
            problems.addAll(validateRepository(spec.repository()));
        }
        for (EngineSource fileSource : List.of(EngineSource.ARCHIVE, EngineSource.SCRIPT)) {
            if (spec.comesFrom(fileSource)) {
                problems.addAll(EngineSource.validateFile(
                        fileSource.keyword(), fileSource == EngineSource.ARCHIVE ? spec.archive() : spec.script()));
            } else if (hasBlock(values, fileSource.keyword()) && !hasSource(spec, fileSource)) {
                problems.add("the " + fileSource.keyword()
                        + " block does not match the engine's source. Set source = \"" + fileSource.keyword() + "\"");
            }
        }
        Entries bundle = spec.bundle();
        if (!bundle.entries().isEmpty() && spec.source().require().isEmpty()) {
            problems.add("the bundle block requires a source. Set source = \"bundle\" to install the bundle's engine,"
                    + " or set another source to load only its images");
        } else if ((spec.comesFrom(EngineSource.BUNDLE) || !bundle.entries().isEmpty())
                && bundle.get(EngineSource.FILE) instanceof Value.Nothing) {
            problems.add("bundle.file is required. Set it to the file that `skep bundle` created");
        }
        return problems;
    }

    private static List<String> validateRepository(EngineSpec.Repository repository) {
        List<String> problems = new ArrayList<>();
        Optional<String> url = repository.url().known();
        Optional<String> fingerprint = repository.fingerprint().known();
        if (url.isPresent() != fingerprint.isPresent()) {
            problems.add("repository.url and repository.fingerprint must be set together."
                    + " The signing key is trusted only if it matches the fingerprint");
        }
        url.filter(text -> !text.matches(EngineSource.URL_PATTERN))
                .ifPresent(_ -> problems.add(
                        "repository.url must be a URL such as \"https://mirror.example.org/docker/debian\"."
                                + " Put credentials in /etc/apt/auth.conf.d on the host"));
        fingerprint
                .filter(text -> !text.replace(" ", "").matches("[0-9A-Fa-f]{40}"))
                .ifPresent(text ->
                        problems.add("repository.fingerprint must be 40 hexadecimal digits, but is \"" + text + "\""));
        if (!repository.channel().isUnknown() && !repository.channel().get().matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
            problems.add("repository.channel \"" + repository.channel().get() + "\" is not a valid channel name");
        }
        return problems;
    }

    private static List<String> validateTls(EngineSpec spec) {
        List<String> problems = new ArrayList<>();
        if (spec.tls().isEmpty()) {
            return problems;
        }
        if (spec.tls().get().get(EngineSpec.LISTEN) instanceof Value.Nothing) {
            problems.add("tls.listen is required. Set listen = \"0.0.0.0:2376\", or use one of the host's addresses");
        }
        spec.listener()
                .listen()
                .known()
                .filter(listen -> ListenAddress.parse(listen).isEmpty())
                .ifPresent(listen -> problems.add("tls.listen \"" + listen
                        + "\" is not valid. Use an IP address of the host with an optional port, such as"
                        + " \"10.0.0.5:2376\", or \"0.0.0.0\" for all addresses"));
        spec.listener().sans().known().stream()
                .filter(name -> !SubjectAltNames.isValid(name))
                .forEach(name -> problems.add(
                        "tls.sans contains \"" + name + "\", which is neither a host name nor an IP address"));
        spec.options().known().entries().keySet().stream()
                .filter(DaemonSettings::isTlsKey)
                .forEach(option ->
                        problems.add("\"" + option + "\" in options conflicts with the tls block. Remove one of them"));
        return problems;
    }
}
