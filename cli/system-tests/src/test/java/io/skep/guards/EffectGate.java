package io.skep.guards;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaMethod;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.effect.WithoutEffect;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares the marked members that a step can reach with the effects that it can declare. */
final class EffectGate {

    /** The packages that play the outside world, and so implement the calls that they receive. */
    static final Pattern SIMULATORS = Pattern.compile("[./](fake|simulated|simulation|contract)\\b");

    private final CallGraph calls = new CallGraph(type -> type.getPackageName().startsWith("io.skep.")
            && !SIMULATORS.matcher(type.getPackageName()).find()
            && !type.isAssignableTo(PlanContext.class));

    static boolean isMarked(JavaMember member) {
        return member.isAnnotatedWith(RequiresEffect.class) || member.isAnnotatedWith(WithoutEffect.class);
    }

    /** Returns the names of the effects that a step's {@code effects} method can construct. */
    Set<String> declaredBy(JavaClass step) {
        return reachedFrom(step, Set.of("effects")).keySet().stream()
                .filter(member -> member instanceof JavaConstructor)
                .map(JavaMember::getOwner)
                .filter(type -> type.isAssignableTo(Effect.class))
                .map(JavaClass::getSimpleName)
                .collect(Collectors.toSet());
    }

    /** Describes each path from a step to a member that none of these effects permits. */
    List<String> undeclaredCalls(JavaClass step, Set<String> declared) {
        Map<JavaMember, JavaMember> callers = reachedFrom(step, Set.of("run", "runDeposed"));
        return callers.keySet().stream()
                .filter(member -> member.isAnnotatedWith(RequiresEffect.class))
                .filter(member -> Collections.disjoint(permitting(member), declared))
                .map(member -> "%s declares none of %s, but reaches %s"
                        .formatted(step.getSimpleName(), permitting(member), pathTo(member, callers)))
                .sorted()
                .toList();
    }

    private static Set<String> permitting(JavaMember member) {
        Object[] effects = (Object[]) member.getAnnotationOfType(RequiresEffect.class.getName())
                .get("value")
                .orElseThrow();
        return Arrays.stream(effects)
                .map(effect -> ((JavaClass) effect).getSimpleName())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns each member that these methods of a step reach, with the member through which they do. A start maps to itself. */
    private Map<JavaMember, JavaMember> reachedFrom(JavaClass step, Set<String> methods) {
        Map<JavaMember, JavaMember> callers = new LinkedHashMap<>();
        step.getAllMethods().stream()
                .filter(method -> method.getOwner().isEquivalentTo(Step.class) && methods.contains(method.getName()))
                .map(method -> CallGraph.implementation(step, method))
                .forEach(start -> callers.put(start, start));
        Deque<JavaMember> queue = new ArrayDeque<>(callers.keySet());
        while (!queue.isEmpty()) {
            JavaMember caller = queue.remove();
            for (JavaMember callee : calleesOf(caller, step)) {
                if (callers.putIfAbsent(callee, caller) == null) {
                    queue.add(callee);
                }
            }
        }
        return callers;
    }

    private Set<JavaMember> calleesOf(JavaMember caller, JavaClass step) {
        Set<JavaMember> callees = new HashSet<>();
        for (JavaMember used : calls.usedBy(caller)) {
            if (used instanceof JavaMethod method && isCallOnItself(caller, method, step)) {
                callees.add(CallGraph.implementation(step, method));
            } else if (!isMarked(used)) {
                callees.add(used);
                callees.addAll(calls.overriding(used));
            } else if (!isMarked(caller)) {
                callees.add(used);
            }
        }
        return callees;
    }

    /** A default method that a step inherits calls that step's methods, and not those of every step. */
    private static boolean isCallOnItself(JavaMember caller, JavaMethod method, JavaClass step) {
        return caller.getOwner().isInterface()
                && step.isAssignableTo(caller.getOwner().getName())
                && step.isAssignableTo(method.getOwner().getName());
    }

    private static String pathTo(JavaMember member, Map<JavaMember, JavaMember> callers) {
        List<JavaMember> path = new ArrayList<>(List.of(member));
        while (!callers.getOrDefault(path.getFirst(), member).equals(path.getFirst())) {
            path.addFirst(callers.getOrDefault(path.getFirst(), member));
        }
        return path.stream()
                .map(each -> each.getOwner().getSimpleName() + "." + each.getName())
                .collect(Collectors.joining(" -> "));
    }
}
