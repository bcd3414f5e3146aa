package io.skep.provision.setting.kind;

import static io.skep.plans.schema.Attribute.required;
import static io.skep.provision.setting.core.SettingKind.TEXT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.setting.core.FileOwner;
import io.skep.provision.setting.core.HostText;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingChange;
import io.skep.provision.setting.core.SettingFacts;
import io.skep.provision.setting.core.SettingIntent;
import io.skep.provision.setting.core.SettingKind;
import io.skep.provision.setting.core.SettingKind.Trait;
import io.skep.provision.setting.core.SettingObservation;
import io.skep.provision.setting.core.SettingProblems;
import io.skep.provision.setting.core.SettingScript;
import io.skep.provision.setting.core.UndoRecord;
import io.skep.provision.warning.SettingWarnings;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Kernel parameters, set now and at boot. Each parameter has an undo record with its earlier value.
 * While {@code ignore_changes} covers a parameter, its record has the note {@code shared}, which
 * says that other programs may set it.
 */
record SysctlSetting(SortedMap<String, String> values) implements Setting {

    private static final String LOADS_MODULE = "loads_module_at_boot";

    static final SettingKind KIND = SettingKind.of(
                    "sysctl",
                    "sysctl settings",
                    SysctlSetting.class,
                    Schema.of(
                            required("values", new Type.MapOf(TEXT, false), "Kernel parameters, set now and at boot.")),
                    Trait.REPORTS_EFFECT,
                    Trait.SEVERAL,
                    Trait.NOT_REHEARSED)
            .normalizedBy(SysctlSetting::withDots)
            .quietFor(LOADS_MODULE);

    private static final String EARLIER = "earlier";
    private static final String SHARED = "shared";
    private static final String TWIN = "twin";

    /** Pairs of parameters of which the kernel sets one to 0 when the other gets a value. */
    private static final List<List<String>> TWINS = List.of(
            List.of("vm.dirty_bytes", "vm.dirty_ratio"),
            List.of("vm.dirty_background_bytes", "vm.dirty_background_ratio"),
            List.of("vm.overcommit_kbytes", "vm.overcommit_ratio"));

    /**
     * The kernel module behind each pattern of keys. skep loads the module at boot too, because a
     * boot skips the parameters of a module that is not loaded.
     */
    private static final Map<String, String> MODULES = Map.of(
            "net\\.(netfilter\\.)?nf_conntrack.*", "nf_conntrack",
            "net\\.bridge\\..*", "br_netfilter",
            "net\\.ipv4\\.vs\\..*", "ip_vs",
            "net\\.sctp\\..*", "sctp",
            "sunrpc\\..*", "sunrpc");

    /**
     * The forwarding parameters. Changing one makes the kernel reset other parameters, so they are
     * set first.
     */
    private static final String FORWARDING = "net\\.(ipv4\\.ip_forward|ipv[46]\\.conf\\..*\\.forwarding)";

    /** The engine sets these when it starts, and its containers lose their network without them. */
    private static final String NEEDED_BY_ENGINE =
            "net\\.(ipv4\\.ip_forward|ipv[46]\\.conf\\.(all|default)\\.forwarding|bridge\\.bridge-nf-call-ip6?tables)";

    /**
     * One kernel parameter. As in the sysctl program, a slash in the key stands for a dot within a
     * name: {@code eth0/100} is the VLAN {@code eth0.100}.
     */
    private record Parameter(String key) {

        String file() {
            return "/proc/sys/" + swapSeparators(key);
        }

        String config(String directory) {
            return "/etc/" + directory + "/zz-skep-" + key.replace('/', '+') + ".conf";
        }

        /** Returns the parameter that the kernel sets to 0 when this one gets a value. */
        Optional<Parameter> twin() {
            return TWINS.stream()
                    .filter(pair -> pair.contains(key))
                    .map(pair -> new Parameter(pair.get(1 - pair.indexOf(key))))
                    .findFirst();
        }

        Optional<String> module() {
            return MODULES.entrySet().stream()
                    .filter(entry -> key.matches(entry.getKey()))
                    .map(Map.Entry::getValue)
                    .findFirst();
        }

        Optional<String> loadable(SettingFacts facts) {
            return module().filter(name -> facts.has("module", name));
        }

        Optional<String> value(SettingFacts facts) {
            return facts.first("parameter", file()).map(SysctlSetting::withSingleSpaces);
        }

        boolean isConfigured(SettingFacts facts, String value) {
            return HostText.of(facts, config("sysctl.d")).lines().equals(List.of(key + "=" + value));
        }

        boolean isIgnored(SettingIntent intent) {
            return intent.ignores("values") || intent.ignores("values." + key);
        }
    }

    private static String swapSeparators(String key) {
        return key.replace('.', '\0').replace('/', '.').replace('\0', '/');
    }

    /**
     * Rewrites keys that are spelled as paths, such as {@code vm/swappiness}, with dots. Leaves the
     * spec alone if two keys would collide.
     */
    private static Entries withDots(Entries spec) {
        if (!(spec.get("values") instanceof Entries given)) {
            return spec;
        }
        SortedMap<String, Value> dotted = new TreeMap<>();
        given.entries().forEach((key, value) -> dotted.put(key.matches("\\w+/.*") ? swapSeparators(key) : key, value));
        return dotted.size() == given.entries().size() ? spec.with("values", new Entries(dotted)) : spec;
    }

    private static String withSingleSpaces(String value) {
        return value.strip().replaceAll("\\s+", " ");
    }

    @Override
    public List<String> claims() {
        return List.copyOf(values.keySet());
    }

    @Override
    public String record(String claim) {
        return "sysctl/" + claim.replace('/', '+');
    }

    @Override
    public String script() {
        return SettingScript.load(SysctlSetting.class, "sysctl.sh");
    }

    @Override
    public void validate(SettingProblems problems) {
        problems.match(
                "values",
                values.keySet().stream(),
                "[a-z0-9_]+(\\.[\\w-]+(/[\\w-]+)*)+",
                "a key such as \"vm.swappiness\"");
        problems.match(
                "values",
                values.values().stream().map(SysctlSetting::withSingleSpaces),
                "[^\\p{Cntrl}]+",
                "a value on one line");
    }

    @Override
    public void query(SettingScript script, SettingIntent intent) {
        Stream.concat(claims().stream(), intent.dropped().stream())
                .map(Parameter::new)
                .forEach(parameter -> {
                    script.run("say_parameter", parameter.file()).run("say_content", parameter.config("sysctl.d"));
                    parameter
                            .module()
                            .ifPresent(module -> script.run("say_module", module)
                                    .run("say_file", parameter.config("modules-load.d")));
                    if (parameter.key().matches(NEEDED_BY_ENGINE)) {
                        script.run("say_engine");
                    }
                });
    }

    @Override
    public boolean observe(SettingObservation seen) {
        SettingFacts facts = seen.facts();
        List<SysctlSetting> forms = seen.settings(SysctlSetting.class);
        SortedMap<String, String> found = valuesOnHost(facts, forms);
        seen.set("values", Values.textEntries(found));
        // In effect means that each parameter's file in sysctl.d has its value. A refresh-only plan accepts
        // any value there: its apply reads again with the values that it saves, and must get the same answer.
        seen.setInEffect(managed(seen)
                .allMatch(parameter -> parameter.isConfigured(
                                facts, withSingleSpaces(values.getOrDefault(parameter.key(), "")))
                        || (seen.intent().phase() == SettingIntent.Phase.REFRESH_ONLY
                                && facts.file(parameter.config("sysctl.d")).isPresent())));
        SysctlSetting desired = forms.getLast();
        if (desired.managed(seen).anyMatch(parameter -> !values.containsKey(parameter.key()))) {
            // A parameter that is new in the block may have the right value already, but it still needs
            // its file in sysctl.d to survive a boot.
            seen.willBe(SettingObservation.RECORDED);
        } else if (desired.managed(seen)
                .anyMatch(parameter -> parameter.loadable(facts).isPresent()
                        && facts.file(parameter.config("modules-load.d")).isEmpty())) {
            seen.willBe(LOADS_MODULE);
        }
        return !found.isEmpty();
    }

    /**
     * Returns each parameter's value on the host. If the stored or desired form has that value
     * apart from whitespace, its spelling is used, with the stored form preferred.
     */
    private static SortedMap<String, String> valuesOnHost(SettingFacts facts, List<SysctlSetting> forms) {
        SortedMap<String, String> found = new TreeMap<>();
        for (SysctlSetting form : forms.reversed()) {
            form.values.forEach((key, spelling) -> {
                Optional<String> value = new Parameter(key).value(facts);
                if (value.equals(Optional.of(withSingleSpaces(spelling)))) {
                    found.put(key, spelling);
                } else if (value.isPresent()) {
                    found.putIfAbsent(key, value.get());
                }
            });
        }
        return found;
    }

    /** Returns the parameters that the kernel has and that the block does not ignore. */
    private Stream<Parameter> managed(SettingObservation seen) {
        return claims().stream()
                .map(Parameter::new)
                .filter(parameter -> parameter.value(seen.facts()).isPresent()
                        && !parameter.isIgnored(seen.intent())
                        && !seen.facts().record(record(parameter.key())).has(SHARED));
    }

    @Override
    public void apply(SettingChange change) {
        List<Parameter> parameters = forwardingFirst(claims());
        parameters.forEach(parameter -> remember(change, parameter));
        remove(change);
        boolean mayBeReset = change.dropped().stream().anyMatch(key -> key.matches(FORWARDING));
        for (Parameter parameter : parameters) {
            if (!parameter.isIgnored(change.intent())) {
                boolean isWritten = set(change, parameter, mayBeReset);
                mayBeReset |= isWritten && parameter.key().matches(FORWARDING);
            }
        }
    }

    private static List<Parameter> forwardingFirst(List<String> keys) {
        return keys.stream()
                .sorted(Comparator.comparing(key -> !key.matches(FORWARDING)))
                .map(Parameter::new)
                .toList();
    }

    /** Notes the earlier value, before any parameter changes. Loads the module first if the parameter needs one. */
    private void remember(SettingChange change, Parameter parameter) {
        SettingFacts facts = change.facts();
        UndoRecord record = change.record(record(parameter.key()));
        Optional<String> now = parameter.value(facts);
        if (parameter.isIgnored(change.intent())) {
            record.put(SHARED);
            return;
        }
        record.remove(SHARED);
        if (now.isEmpty()) {
            parameter
                    .loadable(facts)
                    .ifPresentOrElse(
                            module -> change.run("load_module", module),
                            () -> change.missing("kernel parameter " + parameter.key()));
        }
        if (!record.has(EARLIER)) {
            record.putOnHost(EARLIER, "keep_parameter", parameter.file(), record.path(EARLIER));
            parameter
                    .twin()
                    .ifPresent(twin -> record.putOnHost(TWIN, "keep_parameter", twin.file(), record.path(TWIN)));
        }
    }

    /**
     * Sets a parameter now and at boot. Returns whether it writes the kernel's value.
     *
     * @param mayBeReset whether an earlier action changed forwarding, so that the value that was
     *     read may be outdated
     */
    private boolean set(SettingChange change, Parameter parameter, boolean mayBeReset) {
        SettingFacts facts = change.facts();
        String value = withSingleSpaces(values.getOrDefault(parameter.key(), ""));
        boolean writes = mayBeReset || !parameter.value(facts).equals(Optional.of(value));
        if (parameter.key().matches(NEEDED_BY_ENGINE)
                && facts.has("engine")
                && value.equals("0")
                && parameter.value(facts).equals(Optional.of("1"))) {
            change.warn(
                    SettingWarnings.SYSCTL_BREAKS_CONTAINERS,
                    "Docker Engine needs " + parameter.key() + " = 1, and sets it again when it starts.",
                    "Leave that parameter out on hosts with an engine.");
        }
        if (writes) {
            write(change, "set_parameter", parameter, value);
            change.run("check_parameter", parameter.file(), parameter.key(), value);
        }
        if (!parameter.isConfigured(facts, value)) {
            configure(change, parameter.config("sysctl.d"), parameter.key() + "=" + value);
        }
        parameter
                .loadable(facts)
                .filter(_ -> facts.file(parameter.config("modules-load.d")).isEmpty())
                .ifPresent(module -> configure(change, parameter.config("modules-load.d"), module));
        return writes;
    }

    private static void configure(SettingChange change, String path, String line) {
        change.write(path, (line + "\n").getBytes(UTF_8), FileOwner.UNCHANGED, 0644, /* validate= */ "");
    }

    private static void write(SettingChange change, String function, Parameter parameter, String value) {
        if (parameter.key().startsWith("net.")) {
            change.guard().requireTrial();
        }
        change.run(
                function,
                parameter.file(),
                parameter.key(),
                value,
                parameter.twin().map(Parameter::file));
    }

    @Override
    public void remove(SettingChange change) {
        boolean mayBeReset = change.dropped().stream().anyMatch(key -> key.matches(FORWARDING));
        for (Parameter parameter : forwardingFirst(change.dropped())) {
            String key = parameter.key();
            UndoRecord record = change.record(record(key));
            Optional<String> now = parameter.value(change.facts());
            String earlier = withSingleSpaces(record.text(EARLIER));
            boolean othersHaveSetIt = (record.has(SHARED) || parameter.isIgnored(change.intent()))
                    && now.filter(value -> parameter.isConfigured(change.facts(), value))
                            .isEmpty();
            if (key.matches(NEEDED_BY_ENGINE) && change.facts().has("engine") && now.equals(Optional.of("1"))) {
                change.describeRemoval(key + " stays on, because the engine needs it");
            } else if (record.has(EARLIER) && now.isPresent() && !othersHaveSetIt) {
                change.describeRemoval("the earlier values are restored");
                // An earlier 0 means that the twin was in use. Restoring the twin sets this parameter to 0.
                if (earlier.equals("0") && record.has(TWIN)) {
                    write(
                            change,
                            "restore_parameter",
                            parameter.twin().orElseThrow(),
                            withSingleSpaces(record.text(TWIN)));
                } else if (mayBeReset || !now.get().equals(earlier)) {
                    write(change, "restore_parameter", parameter, earlier);
                }
            }
            change.delete(parameter.config("sysctl.d"));
            change.delete(parameter.config("modules-load.d"));
            change.closeWithDirectories(record, "/etc/sysctl.d");
        }
    }

    @Override
    public List<String> holds() {
        return claims().stream().map("parameter "::concat).toList();
    }
}
