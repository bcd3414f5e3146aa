package io.skep.plans.core.config.eval;

import io.skep.plans.text.eval.Root;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Binds the name {@code module} in expressions. The members of the group are the outputs of the child modules, by
 * module name.
 */
final class ModuleGroup implements Root.Group {

    private final SortedMap<String, ModuleCalls> modules;

    ModuleGroup(SortedMap<String, ModuleCalls> modules) {
        this.modules = modules;
    }

    @Override
    public String noun() {
        return "module";
    }

    @Override
    public Collection<String> members() {
        return modules.keySet();
    }

    @Override
    public Optional<Value> member(String name, Optional<Value> accessedKey) {
        return Optional.ofNullable(modules.get(name)).map(module -> module.referenceValue(accessedKey));
    }

    @Override
    public Value whole() {
        TreeMap<String, Value> values = new TreeMap<>();
        modules.forEach((name, module) -> values.put(name, module.referenceValue(Optional.empty())));
        return new Entries(values);
    }
}
