package io.skep.guards;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells which members of skep a member may use. A lambda or a method reference counts as a call by the member that contains it. */
final class CallGraph {

    private final Predicate<JavaClass> isFollowed;
    private final Map<JavaMember, List<JavaMember>> uses = new HashMap<>();

    CallGraph(Predicate<JavaClass> isFollowed) {
        this.isFollowed = isFollowed;
    }

    /** Returns the members that a method names, or that the initializer of a constant does. */
    List<JavaMember> usedBy(JavaMember member) {
        return uses.computeIfAbsent(
                member,
                _ -> accessesOf(member)
                        .flatMap(access -> access.getTarget().resolveMember().stream())
                        .filter(used -> isFollowed.test(used.getOwner()))
                        .filter(used -> used instanceof JavaCodeUnit
                                || used.getModifiers().contains(JavaModifier.STATIC))
                        .flatMap(CallGraph::withCallbacks)
                        .distinct()
                        .toList());
    }

    private static Stream<? extends JavaAccess<?>> accessesOf(JavaMember member) {
        if (member instanceof JavaCodeUnit code) {
            return code.getAccessesFromSelf().stream();
        }
        return member.getOwner().getStaticInitializer().stream()
                .flatMap(initializer -> accessesThatInitialize((JavaField) member, initializer));
    }

    /** A class has one initializer for all of its constants. The lines from a constant's assignment to the next one are its own. */
    private static Stream<JavaAccess<?>> accessesThatInitialize(JavaField field, JavaCodeUnit initializer) {
        List<JavaFieldAccess> assignments = initializer.getFieldAccesses().stream()
                .filter(access -> access.getAccessType() == JavaFieldAccess.AccessType.SET)
                .toList();
        return assignments.stream()
                .filter(assignment -> assignment.getName().equals(field.getName()))
                .flatMap(own -> {
                    int end = assignments.stream()
                            .mapToInt(JavaAccess::getLineNumber)
                            .filter(line -> line > own.getLineNumber())
                            .min()
                            .orElse(Integer.MAX_VALUE);
                    return initializer.getAccessesFromSelf().stream()
                            .filter(access ->
                                    access.getLineNumber() >= own.getLineNumber() && access.getLineNumber() < end);
                });
    }

    /** The JDK may call the methods of a new object that implements one of its interfaces, such as {@code Runnable} or {@code AutoCloseable}. */
    private static Stream<JavaMember> withCallbacks(JavaMember member) {
        List<JavaMember> members = new ArrayList<>(List.of(member));
        if (member instanceof JavaConstructor) {
            member.getOwner().getAllRawInterfaces().stream()
                    .filter(type -> type.getPackageName().startsWith("java."))
                    .flatMap(type -> type.getMethods().stream())
                    .flatMap(method -> declaredIn(member.getOwner(), method).stream())
                    .forEach(members::add);
        }
        return members.stream();
    }

    /** Returns the methods that a call of this member may run instead. */
    List<JavaMethod> overriding(JavaMember member) {
        if (!(member instanceof JavaMethod method)
                || method.getModifiers().contains(JavaModifier.STATIC)
                || method.getModifiers().contains(JavaModifier.PRIVATE)) {
            return List.of();
        }
        return method.getOwner().getAllSubclasses().stream()
                .filter(isFollowed)
                .flatMap(subclass -> declaredIn(subclass, method).stream())
                .toList();
    }

    /** Returns the method that a call runs on an instance of exactly this class. */
    static JavaMethod implementation(JavaClass type, JavaMethod method) {
        Set<JavaClass> supertypes = type.getAllClassesSelfIsAssignableTo();
        return supertypes.stream()
                .flatMap(supertype -> declaredIn(supertype, method).stream())
                .filter(candidate -> !candidate.getModifiers().contains(JavaModifier.ABSTRACT))
                .reduce((one, other) ->
                        one.getOwner().isAssignableTo(other.getOwner().getName()) ? one : other)
                .orElse(method);
    }

    private static Optional<JavaMethod> declaredIn(JavaClass type, JavaMethod method) {
        return type.getMethods().stream()
                .filter(candidate -> candidate.getName().equals(method.getName())
                        && candidate.getDescriptor().equals(method.getDescriptor()))
                .findFirst();
    }
}
