package io.skep.plans.core.config.eval;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.eval.EvaluationFailure;
import io.skep.plans.hcl.eval.NestingGroup;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Binds the name {@code module} in expressions. A member is a module's outputs. skep's own files can also name a
 * provider's resource in a module by its address, so that a host can name its VM without an edit of the module.
 */
record ModuleGroup(SortedMap<String, ModuleCalls> modules) implements NestingGroup {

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
        return Optional.ofNullable(modules.get(name)).map(calls -> calls.referenceValue(accessedKey));
    }

    @Override
    public Map<List<String>, Value> parts(List<Optional<String>> path, SourceRange range) {
        Search search = new Search(path, range, new LinkedHashMap<>());
        if (!range.isInTerraformFile()) {
            search.inCalls(modules, List.of());
        }
        return search.found();
    }

    /** Follows a path through the modules. Each method takes the steps that lead to where it looks. */
    private record Search(List<Optional<String>> path, SourceRange range, Map<List<String>, Value> found) {

        void inCalls(Map<String, ModuleCalls> modules, List<String> steps) {
            String name = step(steps.size()).orElse("");
            ModuleCalls calls = modules.get(name);
            if (calls != null) {
                List<String> call = join(steps, List.of(name));
                calls.instances(step(call.size())).forEach((key, module) -> inModule(module, join(call, key)));
            }
        }

        private void inModule(ModuleEvaluation module, List<String> steps) {
            String type = step(steps.size()).orElse("");
            Optional<String> name = step(steps.size() + 1);
            if (module.hasOutput(type) || name.isEmpty()) {
                return;
            }
            if (type.equals(NestingGroup.NAME)) {
                inCalls(module.modules(), join(steps, List.of(type)));
                return;
            }
            Map<String, BlockInstances> resources = module.providerResources(type);
            BlockInstances resource = resources.get(name.get());
            if (resource != null) {
                found.put(
                        join(steps, List.of(type, name.get())),
                        resource.referenceValue(step(steps.size() + 2).map(Values::text)));
            } else if (!resources.isEmpty()) {
                throw new EvaluationFailure(List.of(Diagnostic.error(
                                "Unknown " + type,
                                module.location().path() + " has no " + type + " named \"" + name.get() + "\".",
                                range)
                        .suggesting(name.get(), resources.keySet())));
            }
        }

        private Optional<String> step(int index) {
            return index < path.size() ? path.get(index) : Optional.empty();
        }

        private static List<String> join(List<String> first, List<String> second) {
            List<String> joined = new ArrayList<>(first);
            joined.addAll(second);
            return joined;
        }
    }
}
