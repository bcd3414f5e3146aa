/** The PostgreSQL backend. It uses one table, whose primary key decides between concurrent writers. */
@NullMarked
package io.skep.plans.backends.postgres;

import org.jspecify.annotations.NullMarked;
