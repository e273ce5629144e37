---
# What the conformance tests of network-policy-api assert. test_admin_policies.py describes the format.
- source: CNPAdminTierEgressNamedPort
  policies:
    Admin 6 a: Allow to d; Deny to d; Pass to d; Deny to b tcp/80; Pass to b tcp/80; Allow to c web; Deny to c
  allow: a0 c1 tcp/80
  deny: a1 c1 tcp/8080
- source: CNPAdminTierEgressNodePeers
  policies:
    Admin 75 a/*: Allow to nodes tcp/34340; Pass to nodes udp/34342; Deny to b/*,nodes,0.0.0.0/0,::/0
  allow: a1 e1 tcp/34340 udp/34342
  deny: a1 e1 tcp/34341 udp/34344 sctp/34346
- source: CNPAdminTierIngressNamedPort
  policies:
    Admin 4 c: Allow from d; Deny from d; Pass from d; Deny from b udp/5353; Pass from b udp/5353; Allow from a dns; Deny from a
  allow: a0 c1 udp/53
  deny: a1 c1 udp/5353
- source: CNPAdminTierEgressInlineCIDRPeers
  policies:
    Admin 85 a/*: Allow to b/*; Deny to 0.0.0.0/0,::/0
  allow: a1 b0 tcp/80 udp/53 sctp/9003
  deny: a1 d0 tcp/80 udp/53 sctp/9003; a1 c0 tcp/80 udp/53 sctp/9003
- source: CNPAdminTierEgressInlineCIDRPeers
  relabeled: [b]
  policies:
    Admin 85 a/*: Allow to b/*; Deny to 0.0.0.0/0,::/0
  deny: a1 b0 tcp/80 udp/53 sctp/9003
- source: CNPAdminTierEgressInlineCIDRPeers
  policies:
    Admin 85 a/*: Allow to 10.0.4.10/32,10.0.3.10/32; Allow to b/*; Deny to 0.0.0.0/0,::/0
  allow: a1 d0 tcp/80 udp/53 sctp/9003; a1 c0 tcp/80 udp/53 sctp/9003
  deny: a1 d1 tcp/80 udp/53 sctp/9003; a1 c1 tcp/80 udp/53 sctp/9003
- source: CNPAdminTierEgressSCTP
  policies:
    Admin 8 d: Allow to a; Deny to a; Pass to a; Deny to b sctp/9003; Pass to b sctp/9003; Allow to c sctp/9003; Deny to c
  allow: d0 a0 sctp/9003; d1 a0 sctp/9005; d0 c1 sctp/9003
  deny: d1 c1 sctp/9005
- source: CNPAdminTierEgressSCTP
  policies:
    Admin 8 d: Deny to a; Allow to a; Pass to a; Deny to b sctp/9003; Pass to b sctp/9003; Allow to c sctp/9003; Deny to c
  allow: d1 b0 sctp/9005
  deny: d0 a1 sctp/9003; d1 a1 sctp/9005; d0 b0 sctp/9003
- source: CNPAdminTierEgressSCTP
  policies:
    Admin 8 d: Pass to a; Allow to a; Deny to a; Deny to b sctp/9003; Pass to b sctp/9003; Allow to c sctp/9003; Deny to c
  allow: d0 a1 sctp/9003; d1 a1 sctp/9005
- source: CNPAdminTierEgressSCTP
  policies:
    Admin 8 d: Pass to a; Allow to a; Deny to a; Pass to b sctp/9003; Deny to b sctp/9003; Allow to c sctp/9003; Deny to c
  allow: d0 b0 sctp/9003; d1 b0 sctp/9005
- source: CNPAdminTierEgressTCP
  policies:
    Admin 6 a: Allow to d; Deny to d; Pass to d; Deny to b tcp/80; Pass to b tcp/80; Allow to c tcp/8080; Deny to c
  allow: a0 d0 tcp/80; a1 d0 tcp/8080; a0 c1 tcp/8080
  deny: a1 c1 tcp/80
- source: CNPAdminTierEgressTCP
  policies:
    Admin 6 a: Deny to d; Allow to d; Pass to d; Deny to b tcp/80; Pass to b tcp/80; Allow to c tcp/8080; Deny to c
  allow: a1 b0 tcp/8080
  deny: a0 d1 tcp/80; a1 d1 tcp/8080; a0 b0 tcp/80
- source: CNPAdminTierEgressTCP
  policies:
    Admin 6 a: Pass to d; Allow to d; Deny to d; Deny to b tcp/80; Pass to b tcp/80; Allow to c tcp/8080; Deny to c
  allow: a0 d0 tcp/80; a1 d0 tcp/8080
- source: CNPAdminTierEgressTCP
  policies:
    Admin 6 a: Pass to d; Allow to d; Deny to d; Pass to b tcp/80; Deny to b tcp/80; Allow to c tcp/8080; Deny to c
  allow: a0 b0 tcp/80; a1 b0 tcp/8080
- source: CNPAdminTierEgressUDP
  policies:
    Admin 7 c: Allow to d; Deny to d; Pass to d; Deny to b udp/5353; Pass to b udp/5353; Allow to a udp/53; Deny to a
  allow: c0 d0 udp/53; c1 d0 udp/5353; c0 a1 udp/53
  deny: c1 a1 udp/5353
- source: CNPAdminTierEgressUDP
  policies:
    Admin 7 c: Deny to d; Allow to d; Pass to d; Deny to b udp/5353; Pass to b udp/5353; Allow to a udp/53; Deny to a
  allow: c1 b0 udp/53
  deny: c0 d1 udp/53; c1 d1 udp/5353; c0 b0 udp/5353
- source: CNPAdminTierEgressUDP
  policies:
    Admin 7 c: Pass to d; Allow to d; Deny to d; Deny to b udp/5353; Pass to b udp/5353; Allow to a udp/53; Deny to a
  allow: c0 d1 udp/5353; c1 d1 udp/53
- source: CNPAdminTierEgressUDP
  policies:
    Admin 7 c: Pass to d; Allow to d; Deny to d; Pass to b udp/5353; Deny to b udp/5353; Allow to a udp/53; Deny to a
  allow: c0 b0 udp/5353; c1 b0 udp/53
- source: CNPAdminTierGress
  policies:
    Admin 15 a: Allow from d; Deny from d; Pass from d; Deny from b tcp/80 udp/53 sctp/9003; Pass from b tcp/80 udp/53 sctp/9003; Allow from c tcp/80 udp/5353
      sctp/9003; Deny from c; Allow to d; Deny to d; Pass to d; Deny to b tcp/80 udp/53 sctp/9003; Pass to b tcp/80 udp/53 sctp/9003; Allow to c tcp/8080
      udp/5353 sctp/9003; Deny to c
  allow: a0 d0 tcp/80 sctp/9003; a1 d0 udp/53; d0 a0 tcp/80; d1 a0 udp/53 sctp/9003; a0 c1 tcp/8080 udp/5353 sctp/9003; c0 a1 tcp/80 udp/5353 sctp/9003
  deny: a1 c1 tcp/80 udp/53 sctp/9005; c1 a1 tcp/8080 udp/53 sctp/9005
- source: CNPAdminTierGress
  policies:
    Admin 15 a: Deny from d; Allow from d; Pass from d; Deny from b tcp/80 udp/53 sctp/9003; Pass from b tcp/80 udp/53 sctp/9003; Allow from c tcp/80 udp/5353
      sctp/9003; Deny from c; Deny to d; Allow to d; Pass to d; Deny to b tcp/80 udp/53 sctp/9003; Pass to b tcp/80 udp/53 sctp/9003; Allow to c tcp/8080
      udp/5353 sctp/9003; Deny to c
  allow: a1 b0 tcp/8080 udp/5353 sctp/9005; b1 a0 tcp/8080 udp/5353 sctp/9005
  deny: a0 d1 tcp/80 sctp/9003; a1 d1 udp/53; d0 a1 tcp/80; d1 a1 udp/53 sctp/9003; a0 b0 tcp/80 udp/53 sctp/9003; b0 a0 tcp/80 udp/53 sctp/9003
- source: CNPAdminTierGress
  policies:
    Admin 15 a: Pass from d; Allow from d; Deny from d; Deny from b tcp/80 udp/53 sctp/9003; Pass from b tcp/80 udp/53 sctp/9003; Allow from c tcp/80 udp/5353
      sctp/9003; Deny from c; Pass to d; Allow to d; Deny to d; Deny to b tcp/80 udp/53 sctp/9003; Pass to b tcp/80 udp/53 sctp/9003; Allow to c tcp/8080
      udp/5353 sctp/9003; Deny to c
  allow: a0 d0 tcp/80 udp/5353 sctp/9003; d0 a0 tcp/80; d1 a0 udp/53 sctp/9003
- source: CNPAdminTierGress
  policies:
    Admin 15 a: Pass from d; Allow from d; Deny from d; Pass from b tcp/80 udp/53 sctp/9003; Deny from b tcp/80 udp/53 sctp/9003; Allow from c tcp/80 udp/5353
      sctp/9003; Deny from c; Pass to d; Allow to d; Deny to d; Pass to b tcp/80 udp/53 sctp/9003; Deny to b tcp/80 udp/53 sctp/9003; Allow to c tcp/8080
      udp/5353 sctp/9003; Deny to c
  allow: a0 b0 tcp/80 udp/53 sctp/9003; a1 b0 tcp/8080 udp/5353 sctp/9005; b0 a0 tcp/80 udp/53 sctp/9003; b1 a0 tcp/8080 udp/5353 sctp/9005
- source: CNPAdminTierIngressSCTP
  policies:
    Admin 5 d: Allow from a; Deny from a; Pass from a; Deny from b sctp/9003; Pass from b sctp/9003; Allow from c sctp/9003; Deny from c
  allow: a0 d0 sctp/9003; a1 d0 sctp/9005; c0 d1 sctp/9003
  deny: c1 d1 sctp/9005
- source: CNPAdminTierIngressSCTP
  policies:
    Admin 5 d: Deny from a; Allow from a; Pass from a; Deny from b sctp/9003; Pass from b sctp/9003; Allow from c sctp/9003; Deny from c
  allow: b1 d0 sctp/9005
  deny: a0 d1 sctp/9003; a1 d1 sctp/9005; b0 d0 sctp/9003
- source: CNPAdminTierIngressSCTP
  policies:
    Admin 5 d: Pass from a; Allow from a; Deny from a; Deny from b sctp/9003; Pass from b sctp/9003; Allow from c sctp/9003; Deny from c
  allow: a0 d1 sctp/9003; a1 d1 sctp/9005
- source: CNPAdminTierIngressSCTP
  policies:
    Admin 5 d: Pass from a; Allow from a; Deny from a; Pass from b sctp/9003; Deny from b sctp/9003; Allow from c sctp/9003; Deny from c
  allow: b0 d0 sctp/9003; b1 d0 sctp/9005
- source: CNPAdminTierIngressTCP
  policies:
    Admin 3 a: Allow from d; Deny from d; Pass from d; Deny from b tcp/80; Pass from b tcp/80; Allow from c tcp/80; Deny from c
  allow: d0 a0 tcp/80; d1 a0 tcp/8080; c0 a1 tcp/80
  deny: c1 a1 tcp/8080
- source: CNPAdminTierIngressTCP
  policies:
    Admin 3 a: Deny from d; Allow from d; Pass from d; Deny from b tcp/80; Pass from b tcp/80; Allow from c tcp/80; Deny from c
  allow: b1 a0 tcp/8080
  deny: d0 a1 tcp/80; d1 a1 tcp/8080; b0 a0 tcp/80
- source: CNPAdminTierIngressTCP
  policies:
    Admin 3 a: Pass from d; Allow from d; Deny from d; Deny from b tcp/80; Pass from b tcp/80; Allow from c tcp/80; Deny from c
  allow: d0 a0 tcp/80; d1 a0 tcp/8080
- source: CNPAdminTierIngressTCP
  policies:
    Admin 3 a: Pass from d; Allow from d; Deny from d; Pass from b tcp/80; Deny from b tcp/80; Allow from c tcp/80; Deny from c
  allow: b0 a0 tcp/80; b1 a0 tcp/8080
- source: CNPAdminTierIngressUDP
  policies:
    Admin 4 c: Allow from d; Deny from d; Pass from d; Deny from b udp/5353; Pass from b udp/5353; Allow from a udp/53; Deny from a
  allow: d0 c0 udp/53; d1 c0 udp/5353; a0 c1 udp/53
  deny: a1 c1 udp/5353
- source: CNPAdminTierIngressUDP
  policies:
    Admin 4 c: Deny from d; Allow from d; Pass from d; Deny from b udp/5353; Pass from b udp/5353; Allow from a udp/53; Deny from a
  allow: b1 c0 udp/53
  deny: d0 c1 udp/53; d1 c1 udp/5353; b0 c0 udp/5353
- source: CNPAdminTierIngressUDP
  policies:
    Admin 4 c: Pass from d; Allow from d; Deny from d; Deny from b udp/5353; Pass from b udp/5353; Allow from a udp/53; Deny from a
  allow: d0 c1 udp/5353; d1 c1 udp/53
- source: CNPAdminTierIngressUDP
  policies:
    Admin 4 c: Pass from d; Allow from d; Deny from d; Pass from b udp/5353; Deny from b udp/5353; Allow from a udp/53; Deny from a
  allow: b0 c0 udp/5353; b1 c0 udp/53
- source: CNPAdminTierIntegration
  policies:
    Admin 10 a: Deny from b; Deny to b
    NetworkPolicy 0 a: Allow from b; Allow to b
    Baseline 10 a: Deny from b; Deny to b
  deny: b0 a0 tcp/80; b1 a0 tcp/8080; a0 b0 tcp/80; a1 b0 tcp/8080
- source: CNPAdminTierIntegration
  policies:
    Admin 10 a: Pass from b; Deny to b
    NetworkPolicy 0 a: Allow from b; Allow to b
    Baseline 10 a: Deny from b; Deny to b
  allow: b0 a0 tcp/80; b1 a0 tcp/8080
- source: CNPAdminTierIntegration
  policies:
    Admin 10 a: Pass from b; Pass to b
    NetworkPolicy 0 a: Allow from b; Allow to b
    Baseline 10 a: Deny from b; Deny to b
  allow: a0 b0 tcp/80; a1 b0 tcp/8080
- source: CNPAdminTierIntegration
  policies:
    Admin 10 a: Pass from b; Pass to b
    Baseline 10 a: Deny from b; Deny to b
  deny: b0 a0 tcp/80; b1 a0 tcp/8080; a0 b0 tcp/80; a1 b0 tcp/8080
- source: CNPAdminTierPriorityField
  policies:
    Admin 50 a/*: Deny from b/*; Deny to b/*
    Admin 60 a/*: Pass from b/*; Pass to b/*
    Baseline 10 a/*: Allow from b/*; Allow to b/*
  deny: b0 a0 tcp/80; b1 a0 tcp/8080; a0 b0 tcp/80; a1 b0 tcp/8080
- source: CNPAdminTierPriorityField
  policies:
    Admin 50 a/*: Deny from b/*; Deny to b/*
    Admin 40 a/*: Pass from b/*; Pass to b/*
    Baseline 10 a/*: Allow from b/*; Allow to b/*
  allow: b0 a0 tcp/80; b1 a0 tcp/8080; a0 b0 tcp/80; a1 b0 tcp/8080
- source: CNPBaselineTierEgressNamedPort
  policies:
    Baseline 10 c: Allow to d; Deny to d; Deny to b udp/5353; Allow to a dns; Deny to a
  allow: c0 a1 udp/53
  deny: c1 a1 udp/5353
- source: CNPBaselineTierEgressNodePeers
  policies:
    Baseline 10 a: Allow to nodes tcp/34340-34341; Deny to nodes,0.0.0.0/0,::/0
  allow: a0 e1 tcp/34340; a1 e1 tcp/34341
  deny: a1 e1 udp/34344 sctp/34346
- source: CNPBaselineTierIngressNamedPort
  policies:
    Baseline 10 a: Allow from d; Deny from d; Deny from b tcp/80; Allow from c web; Deny from c
  allow: c0 a1 tcp/80
  deny: c1 a1 tcp/8080
- source: CNPBaselineTierEgressInlineCIDRPeers
  policies:
    Baseline 10 a: Allow to b/*; Deny to 0.0.0.0/0,::/0
  allow: a1 b0 tcp/80 udp/53 sctp/9003
  deny: a1 d0 tcp/80 udp/53 sctp/9003; a1 c0 tcp/80 udp/53 sctp/9003
- source: CNPBaselineTierEgressInlineCIDRPeers
  relabeled: [b]
  policies:
    Baseline 10 a: Allow to b/*; Deny to 0.0.0.0/0,::/0
  deny: a1 b0 tcp/80 udp/53 sctp/9003
- source: CNPBaselineTierEgressInlineCIDRPeers
  policies:
    Baseline 10 a: Allow to 10.0.4.10/32,10.0.3.10/32; Allow to b/*; Deny to 0.0.0.0/0,::/0
  allow: a1 d0 tcp/80 udp/53 sctp/9003; a1 c0 tcp/80 udp/53 sctp/9003
  deny: a1 d1 tcp/80 udp/53 sctp/9003; a1 c1 tcp/80 udp/53 sctp/9003
- source: CNPBaselineTierEgressSCTP
  policies:
    Baseline 10 d: Allow to a; Deny to a; Deny to b sctp/9003; Allow to c sctp/9003; Deny to c
  allow: d0 a0 sctp/9003; d1 a0 sctp/9005; d0 c1 sctp/9003
  deny: d1 c1 sctp/9005
- source: CNPBaselineTierEgressSCTP
  policies:
    Baseline 10 d: Deny to a; Allow to a; Deny to b sctp/9003; Allow to c sctp/9003; Deny to c
  allow: d1 b0 sctp/9005
  deny: d0 a1 sctp/9003; d1 a1 sctp/9005; d0 b0 sctp/9003
- source: CNPBaselineTierEgressTCP
  policies:
    Baseline 10 a: Allow to d; Deny to d; Deny to b tcp/80; Allow to c tcp/8080; Deny to c
  allow: a0 d0 tcp/80; a1 d0 tcp/8080; a0 c1 tcp/8080
  deny: a1 c1 tcp/80
- source: CNPBaselineTierEgressTCP
  policies:
    Baseline 10 a: Deny to d; Allow to d; Deny to b tcp/80; Allow to c tcp/8080; Deny to c
  allow: a1 b0 tcp/8080
  deny: a0 d1 tcp/80; a1 d1 tcp/8080; a0 b0 tcp/80
- source: CNPBaselineTierEgressUDP
  policies:
    Baseline 10 c: Allow to d; Deny to d; Deny to b udp/5353; Allow to a udp/53; Deny to a
  allow: c0 d0 udp/53; c1 d0 udp/5353; c0 a1 udp/53
  deny: c1 a1 udp/5353
- source: CNPBaselineTierEgressUDP
  policies:
    Baseline 10 c: Deny to d; Allow to d; Deny to b udp/5353; Allow to a udp/53; Deny to a
  allow: c1 b0 udp/53
  deny: c0 d1 udp/53; c1 d1 udp/5353; c0 b0 udp/5353
- source: CNPBaselineTierGress
  policies:
    Baseline 10 a: Allow from d; Deny from d; Deny from b tcp/80 udp/53 sctp/9003; Allow from c tcp/80 udp/5353 sctp/9003; Deny from c; Allow to d; Deny to d;
      Deny to b tcp/80 udp/53 sctp/9003; Allow to c tcp/8080 udp/5353 sctp/9003; Deny to c
  allow: a0 d0 tcp/80 sctp/9003; a1 d0 udp/53; d0 a0 tcp/80; d1 a0 udp/53 sctp/9003; a0 c1 tcp/8080 udp/5353 sctp/9003; c0 a1 tcp/80 udp/5353 sctp/9003
  deny: a1 c1 tcp/80 udp/53 sctp/9005; c1 a1 tcp/8080 udp/53 sctp/9005
- source: CNPBaselineTierGress
  policies:
    Baseline 10 a: Deny from d; Allow from d; Deny from b tcp/80 udp/53 sctp/9003; Allow from c tcp/80 udp/5353 sctp/9003; Deny from c; Deny to d; Allow to d;
      Deny to b tcp/80 udp/53 sctp/9003; Allow to c tcp/8080 udp/5353 sctp/9003; Deny to c
  allow: a1 b0 tcp/8080 udp/5353 sctp/9005; b1 a0 tcp/8080 udp/5353 sctp/9005
  deny: a0 d1 tcp/80 sctp/9003; a1 d1 udp/53; d0 a1 tcp/80; d1 a1 udp/53 sctp/9003; a0 b0 tcp/80 udp/53 sctp/9003; b0 a0 tcp/80 udp/53 sctp/9003
- source: CNPBaselineTierIngressSCTP
  policies:
    Baseline 10 d: Allow from a; Deny from a; Deny from b sctp/9003; Allow from c sctp/9003; Deny from c
  allow: a0 d0 sctp/9003; a1 d0 sctp/9005; c0 d1 sctp/9003
  deny: c1 d1 sctp/9005
- source: CNPBaselineTierIngressSCTP
  policies:
    Baseline 10 d: Deny from a; Allow from a; Deny from b sctp/9003; Allow from c sctp/9003; Deny from c
  allow: b1 d0 sctp/9005
  deny: a0 d1 sctp/9003; a1 d1 sctp/9005; b0 d0 sctp/9003
- source: CNPBaselineTierIngressTCP
  policies:
    Baseline 10 a: Allow from d; Deny from d; Deny from b tcp/80; Allow from c tcp/80; Deny from c
  allow: d0 a0 tcp/80; d1 a0 tcp/8080; c0 a1 tcp/80
  deny: c1 a1 tcp/8080
- source: CNPBaselineTierIngressTCP
  policies:
    Baseline 10 a: Deny from d; Allow from d; Deny from b tcp/80; Allow from c tcp/80; Deny from c
  allow: b1 a0 tcp/8080
  deny: d0 a1 tcp/80; d1 a1 tcp/8080; b0 a0 tcp/80
- source: CNPBaselineTierIngressUDP
  policies:
    Baseline 10 c: Allow from d; Deny from d; Deny from b udp/5353; Allow from a udp/53; Deny from a
  allow: d0 c0 udp/53; d1 c0 udp/5353; a0 c1 udp/53
  deny: a1 c1 udp/5353
- source: CNPBaselineTierIngressUDP
  policies:
    Baseline 10 c: Deny from d; Allow from d; Deny from b udp/5353; Allow from a udp/53; Deny from a
  allow: b1 c0 udp/53
  deny: d0 c1 udp/53; d1 c1 udp/5353; b0 c0 udp/5353
