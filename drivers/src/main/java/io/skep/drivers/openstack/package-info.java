/**
 * The driver for OpenStack. It provisions hosts as servers through the Keystone v3, Nova 2.1 and Neutron v2.0 APIs, as
 * documented at docs.openstack.org.
 */
@NullMarked
package io.skep.drivers.openstack;

import org.jspecify.annotations.NullMarked;
