package io.skep.provision.setting;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.DeclaredBlock;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.DiagnosticKind;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.AttributeConversion;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.firewall.FirewallBlock;
import io.skep.provision.setting.core.SettingControls;
import io.skep.provision.setting.core.SettingKind;
import io.skep.provision.setting.core.SettingKind.Trait;
import io.skep.provision.setting.kind.CommandSetting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** The block of one kind of setting. Its resource stands for all hosts until {@link HostSettings} expands it. */
public final class SettingBlock implements BlockType {

    static final Set<String> MAY_BE_SENSITIVE =
            Set.of(SettingKind.CONTENT, SettingKind.CONTENT_BASE64, CommandSetting.ENVIRONMENT);

    private final SettingKind kind;

    /**
     * Reads {@code absent} alone. Its value decides which class reads the other fields, so it must
     * be known.
     */
    private record Presence(MaybeKnown<Boolean> absent) {
        static final SpecReader<Presence> READER = SpecReader.of(Presence.class);
    }

    public SettingBlock(SettingKind kind) {
        this.kind = kind;
    }

    @Override
    public String name() {
        return kind.keyword();
    }

    @Override
    public boolean hasLabel() {
        return true;
    }

    @Override
    public Schema schema() {
        return kind.blockSchema();
    }

    @Override
    public String defaultName(Address address) {
        return address.key()
                .filter(key -> key.startsWith("\""))
                .flatMap(_ -> address.unquotedKey())
                .orElseGet(() -> address.withModule("").dashedName());
    }

    @Override
    public Optional<Address> instanceOf(DeclaredBlock block, Address resource, Entries spec) {
        return Optional.of(HostSettings.blockInstanceOf(resource)).filter(_ -> resource.is(kind()));
    }

    @Override
    public Map<String, Value> names() {
        return Map.of("self", SelectedHosts.PLACEHOLDERS);
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {

        // Restarting the engine needs a drain, so the plan should know whether "restart" names the
        // engine.
        if (SettingControls.mayNameEngineUnit(block.body().get("restart"))) {
            block.checkKnown("restart", Attribute.Need.PREFERABLY_TO_PLAN);
        }
        Entries spec = block.body();
        spec.entries().forEach((field, value) -> {
            if (!MAY_BE_SENSITIVE.contains(field) && FutureSecrets.usesSecret(value)) {
                block.diagnostics().add(AttributeConversion.sensitiveNotAllowed(field, block.rangeOf(field)));
            }
        });
        // Reject "hosts" if it uses an output of skep's own resources, such as host.web.address,
        // which can never be a selector. Report this at the block: an error at the field would be
        // held back until the plan knows the value.
        Value hosts = spec.get(SettingControls.HOSTS);
        if (OpaqueValues.containsUnknown(hosts)
                && OpaqueValues.origins(List.of(hosts)).stream().noneMatch(Value.Origin::isFromProvider)) {
            block.diagnostics()
                    .add(Diagnostic.error(
                                    "Invalid " + name(),
                                    "\"hosts\" must be known before apply. Refer to a host itself, as in [host.web], not to its name or address.",
                                    block.range())
                            .with(DiagnosticKind.VALUE_UNKNOWN));
        }
        if (block.diagnostics().hasErrors()) {
            return List.of(block.toResource(spec));
        }
        if (kind.has(Trait.NAMED) && !spec.entries().containsKey("name")) {
            spec = spec.with("name", Values.text(defaultName(block.address())));
        }
        spec = kind.normalize(spec);
        SettingControls fields = SettingControls.of(spec);
        if (!SelectedHosts.usesSelf(spec.get("absent"))) {
            Presence.READER.read(spec).absent().require();
        }
        SortedMap<String, String> problems =
                kind.problems(block.address(), spec).errors();
        FirewallBlock.problems(spec).forEach(problem -> problems.putIfAbsent("allow", problem + "."));
        HostSettings.findInvalidSelector(fields.hosts().orElse(List.of()))
                .ifPresent(problem -> problems.put(SettingControls.HOSTS, problem));
        problems.forEach((field, problem) -> block.error(field, "Invalid " + name(), problem));
        return List.of(block.toResource(spec));
    }
}
