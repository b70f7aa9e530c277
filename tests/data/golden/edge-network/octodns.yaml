# Printed by swarmplan from network.toml: change the spec and print it again.
# A zone for octoDNS: put it into the folder of its YamlProvider as network.example.yaml.
# The provider must support dynamic records. It sees the client's resolver where that sends no
# client subnet. Interval and threshold of the health checks are set for Route 53 alone.
# octoDNS cannot write this zone to Route 53: it needs 193 records of one name, and Route 53 takes 100.
# Each of these countries gets one region, though parts of it are nearer to another: AQ CA CD CN EC GL ID KI KZ MN MX PF RU.
---
"*":
  - dynamic:
      pools:
        # ap.sgp
        pool-1:
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then ap.syd
        pool-2:
          fallback: pool-11
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then ap.syd, then edge.blr
        pool-3:
          fallback: pool-14
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then ap.syd, then edge.nrt
        pool-4:
          fallback: pool-17
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then edge.blr
        pool-5:
          fallback: pool-35
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then edge.blr, then ap.syd
        pool-6:
          fallback: pool-40
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then edge.blr, then edge.nrt
        pool-7:
          fallback: pool-43
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then edge.nrt
        pool-8:
          fallback: pool-63
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then edge.nrt, then edge.blr
        pool-9:
          fallback: pool-70
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then eu.fra
        pool-10:
          fallback: pool-74
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.syd
        pool-11:
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then ap.sgp
        pool-12:
          fallback: pool-1
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then ap.sgp, then edge.nrt
        pool-13:
          fallback: pool-8
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then edge.blr
        pool-14:
          fallback: pool-35
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then edge.gru
        pool-15:
          fallback: pool-49
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then edge.gru, then ap.sgp
        pool-16:
          fallback: pool-50
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then edge.nrt
        pool-17:
          fallback: pool-63
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then edge.nrt, then us.sfo
        pool-18:
          fallback: pool-72
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then us.nyc
        pool-19:
          fallback: pool-82
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then us.sfo
        pool-20:
          fallback: pool-90
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then us.sfo, then edge.nrt
        pool-21:
          fallback: pool-94
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ca.tor
        pool-22:
          values:
            - value: "198.51.100.16"
            - value: "198.51.100.18"
        # ca.tor, then edge.gru
        pool-23:
          fallback: pool-49
          values:
            - value: "198.51.100.16"
            - value: "198.51.100.18"
        # ca.tor, then edge.lon
        pool-24:
          fallback: pool-57
          values:
            - value: "198.51.100.16"
            - value: "198.51.100.18"
        # ca.tor, then us.nyc
        pool-25:
          fallback: pool-82
          values:
            - value: "198.51.100.16"
            - value: "198.51.100.18"
        # ca.tor, then us.nyc, then edge.lon
        pool-26:
          fallback: pool-88
          values:
            - value: "198.51.100.16"
            - value: "198.51.100.18"
        # ca.tor, then us.nyc, then us.sfo
        pool-27:
          fallback: pool-89
          values:
            - value: "198.51.100.16"
            - value: "198.51.100.18"
        # ca.tor, then us.sfo
        pool-28:
          fallback: pool-90
          values:
            - value: "198.51.100.16"
            - value: "198.51.100.18"
        # edge.ams
        pool-29:
          values:
            - value: "198.51.100.32"
        # edge.ams, then edge.blr
        pool-30:
          fallback: pool-35
          values:
            - value: "198.51.100.32"
        # edge.ams, then edge.lon
        pool-31:
          fallback: pool-57
          values:
            - value: "198.51.100.32"
        # edge.ams, then edge.lon, then eu.fra
        pool-32:
          fallback: pool-60
          values:
            - value: "198.51.100.32"
        # edge.ams, then eu.fra
        pool-33:
          fallback: pool-74
          values:
            - value: "198.51.100.32"
        # edge.ams, then eu.fra, then edge.lon
        pool-34:
          fallback: pool-81
          values:
            - value: "198.51.100.32"
        # edge.blr
        pool-35:
          values:
            - value: "198.51.100.36"
        # edge.blr, then ap.sgp
        pool-36:
          fallback: pool-1
          values:
            - value: "198.51.100.36"
        # edge.blr, then ap.sgp, then ap.syd
        pool-37:
          fallback: pool-2
          values:
            - value: "198.51.100.36"
        # edge.blr, then ap.sgp, then edge.nrt
        pool-38:
          fallback: pool-8
          values:
            - value: "198.51.100.36"
        # edge.blr, then ap.sgp, then eu.fra
        pool-39:
          fallback: pool-10
          values:
            - value: "198.51.100.36"
        # edge.blr, then ap.syd
        pool-40:
          fallback: pool-11
          values:
            - value: "198.51.100.36"
        # edge.blr, then edge.gru, then ap.sgp
        pool-41:
          fallback: pool-50
          values:
            - value: "198.51.100.36"
        # edge.blr, then edge.gru, then eu.fra
        pool-42:
          fallback: pool-55
          values:
            - value: "198.51.100.36"
        # edge.blr, then edge.nrt
        pool-43:
          fallback: pool-63
          values:
            - value: "198.51.100.36"
        # edge.blr, then eu.fra
        pool-44:
          fallback: pool-74
          values:
            - value: "198.51.100.36"
        # edge.blr, then eu.fra, then ap.sgp
        pool-45:
          fallback: pool-75
          values:
            - value: "198.51.100.36"
        # edge.blr, then eu.fra, then edge.ams
        pool-46:
          fallback: pool-76
          values:
            - value: "198.51.100.36"
        # edge.blr, then eu.fra, then edge.gru
        pool-47:
          fallback: pool-80
          values:
            - value: "198.51.100.36"
        # edge.blr, then us.nyc
        pool-48:
          fallback: pool-82
          values:
            - value: "198.51.100.36"
        # edge.gru
        pool-49:
          values:
            - value: "198.51.100.34"
        # edge.gru, then ap.sgp
        pool-50:
          fallback: pool-1
          values:
            - value: "198.51.100.34"
        # edge.gru, then ap.syd, then us.nyc
        pool-51:
          fallback: pool-19
          values:
            - value: "198.51.100.34"
        # edge.gru, then ca.tor
        pool-52:
          fallback: pool-22
          values:
            - value: "198.51.100.34"
        # edge.gru, then edge.blr, then eu.fra
        pool-53:
          fallback: pool-44
          values:
            - value: "198.51.100.34"
        # edge.gru, then edge.lon, then eu.fra
        pool-54:
          fallback: pool-60
          values:
            - value: "198.51.100.34"
        # edge.gru, then eu.fra
        pool-55:
          fallback: pool-74
          values:
            - value: "198.51.100.34"
        # edge.gru, then eu.fra, then edge.lon
        pool-56:
          fallback: pool-81
          values:
            - value: "198.51.100.34"
        # edge.lon
        pool-57:
          values:
            - value: "198.51.100.30"
        # edge.lon, then edge.ams
        pool-58:
          fallback: pool-29
          values:
            - value: "198.51.100.30"
        # edge.lon, then edge.ams, then eu.fra
        pool-59:
          fallback: pool-33
          values:
            - value: "198.51.100.30"
        # edge.lon, then eu.fra
        pool-60:
          fallback: pool-74
          values:
            - value: "198.51.100.30"
        # edge.lon, then eu.fra, then edge.ams
        pool-61:
          fallback: pool-76
          values:
            - value: "198.51.100.30"
        # edge.lon, then eu.fra, then edge.gru
        pool-62:
          fallback: pool-80
          values:
            - value: "198.51.100.30"
        # edge.nrt
        pool-63:
          values:
            - value: "198.51.100.38"
        # edge.nrt, then ap.sgp
        pool-64:
          fallback: pool-1
          values:
            - value: "198.51.100.38"
        # edge.nrt, then ap.sgp, then ap.syd
        pool-65:
          fallback: pool-2
          values:
            - value: "198.51.100.38"
        # edge.nrt, then ap.sgp, then edge.blr
        pool-66:
          fallback: pool-5
          values:
            - value: "198.51.100.38"
        # edge.nrt, then ap.syd, then ap.sgp
        pool-67:
          fallback: pool-12
          values:
            - value: "198.51.100.38"
        # edge.nrt, then ap.syd, then us.sfo
        pool-68:
          fallback: pool-20
          values:
            - value: "198.51.100.38"
        # edge.nrt, then ca.tor
        pool-69:
          fallback: pool-22
          values:
            - value: "198.51.100.38"
        # edge.nrt, then edge.blr
        pool-70:
          fallback: pool-35
          values:
            - value: "198.51.100.38"
        # edge.nrt, then edge.blr, then ap.sgp
        pool-71:
          fallback: pool-36
          values:
            - value: "198.51.100.38"
        # edge.nrt, then us.sfo
        pool-72:
          fallback: pool-90
          values:
            - value: "198.51.100.38"
        # edge.nrt, then us.sfo, then ap.syd
        pool-73:
          fallback: pool-91
          values:
            - value: "198.51.100.38"
        # eu.fra
        pool-74:
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then ap.sgp
        pool-75:
          fallback: pool-1
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then edge.ams
        pool-76:
          fallback: pool-29
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then edge.ams, then edge.blr
        pool-77:
          fallback: pool-30
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then edge.ams, then edge.lon
        pool-78:
          fallback: pool-31
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then edge.blr, then us.nyc
        pool-79:
          fallback: pool-48
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then edge.gru
        pool-80:
          fallback: pool-49
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then edge.lon
        pool-81:
          fallback: pool-57
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # us.nyc
        pool-82:
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.nyc, then ca.tor
        pool-83:
          fallback: pool-22
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.nyc, then ca.tor, then edge.gru
        pool-84:
          fallback: pool-23
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.nyc, then ca.tor, then edge.lon
        pool-85:
          fallback: pool-24
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.nyc, then ca.tor, then us.sfo
        pool-86:
          fallback: pool-28
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.nyc, then edge.gru, then ca.tor
        pool-87:
          fallback: pool-52
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.nyc, then edge.lon
        pool-88:
          fallback: pool-57
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.nyc, then us.sfo
        pool-89:
          fallback: pool-90
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.sfo
        pool-90:
          values:
            - value: "198.51.100.12"
            - value: "198.51.100.14"
        # us.sfo, then ap.syd
        pool-91:
          fallback: pool-11
          values:
            - value: "198.51.100.12"
            - value: "198.51.100.14"
        # us.sfo, then ap.syd, then edge.gru
        pool-92:
          fallback: pool-15
          values:
            - value: "198.51.100.12"
            - value: "198.51.100.14"
        # us.sfo, then ca.tor, then us.nyc
        pool-93:
          fallback: pool-25
          values:
            - value: "198.51.100.12"
            - value: "198.51.100.14"
        # us.sfo, then edge.nrt
        pool-94:
          fallback: pool-63
          values:
            - value: "198.51.100.12"
            - value: "198.51.100.14"
        # us.nyc, then ca.tor, then us.sfo
        pool-95:
          fallback: pool-28
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.sfo, then ca.tor, then us.nyc
        pool-96:
          fallback: pool-25
          values:
            - value: "198.51.100.12"
            - value: "198.51.100.14"
        # us.sfo, then edge.nrt, then ca.tor
        pool-97:
          fallback: pool-69
          values:
            - value: "198.51.100.12"
            - value: "198.51.100.14"
        # ap.syd, then edge.nrt, then ap.sgp
        pool-98:
          fallback: pool-64
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # edge.blr, then eu.fra, then edge.ams
        pool-99:
          fallback: pool-76
          values:
            - value: "198.51.100.36"
        # edge.gru, then us.nyc, then ca.tor
        pool-100:
          fallback: pool-83
          values:
            - value: "198.51.100.34"
        # eu.fra, then edge.ams, then edge.lon
        pool-101:
          fallback: pool-31
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then edge.lon, then edge.ams
        pool-102:
          fallback: pool-58
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # us.nyc, then ca.tor, then edge.gru
        pool-103:
          fallback: pool-23
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
      rules:
        - geos:
            - NA-US-CT
            - NA-US-DC
            - NA-US-DE
            - NA-US-FL
            - NA-US-MA
            - NA-US-MD
            - NA-US-ME
            - NA-US-NC
            - NA-US-NH
            - NA-US-NJ
            - NA-US-NY
            - NA-US-PA
            - NA-US-RI
            - NA-US-SC
            - NA-US-VA
            - NA-US-VT
          pool: pool-95
        - geos:
            - NA-US-AK
            - NA-US-AZ
            - NA-US-CA
            - NA-US-CO
            - NA-US-ID
            - NA-US-MT
            - NA-US-NM
            - NA-US-NV
            - NA-US-OR
            - NA-US-UT
            - NA-US-WA
            - NA-US-WY
          pool: pool-96
        - geos:
            - NA-US-HI
          pool: pool-97
        - geos:
            - AN-TF
          pool: pool-3
        - geos:
            - AS-TL
          pool: pool-4
        - geos:
            - AS-CC
            - AS-CX
            - AS-ID
          pool: pool-6
        - geos:
            - AS-BN
            - AS-KH
            - AS-LA
            - AS-MM
            - AS-MY
            - AS-SG
            - AS-TH
            - AS-VN
          pool: pool-7
        - geos:
            - AS-HK
            - AS-MO
            - AS-PH
          pool: pool-9
        - geos:
            - OC-AU
            - OC-NF
            - OC-NZ
            - OC-PG
          pool: pool-13
        - geos:
            - AN-AQ
          pool: pool-16
        - geos:
            - OC-AS
            - OC-TK
            - OC-TO
            - OC-TV
            - OC-WF
            - OC-WS
          pool: pool-18
        - geos:
            - OC-CK
            - OC-NU
            - OC-PF
          pool: pool-21
        - geos:
            - NA-GL
          pool: pool-26
        - geos:
            - NA-CA
            - NA-US
          pool: pool-27
        - geos:
            - EU-BE
            - EU-NL
            - EU-SJ
          pool: pool-32
        - geos:
            - EU-AX
            - EU-DK
            - EU-EE
            - EU-FI
            - EU-NO
            - EU-SE
          pool: pool-34
        - geos:
            - AF-MU
          pool: pool-37
        - geos:
            - AS-BD
            - AS-BT
            - AS-IN
            - AS-IO
            - AS-LK
            - AS-MV
            - AS-NP
          pool: pool-38
        - geos:
            - AF-KM
            - AF-MG
            - AS-PK
            - AF-RE
            - AF-SC
            - AF-YT
          pool: pool-39
        - geos:
            - AF-LS
            - AF-MZ
            - AF-SZ
            - AF-ZA
          pool: pool-41
        - geos:
            - AF-BW
          pool: pool-42
        - geos:
            - AS-AF
            - AF-MW
            - AS-OM
            - AF-SO
            - AF-TZ
          pool: pool-45
        - geos:
            - AF-BI
            - AF-DJ
            - AF-ER
            - AF-ET
            - AF-KE
            - AS-KZ
            - AF-RW
            - AF-SS
            - AF-UG
          pool: pool-46
        - geos:
            - AF-ZM
            - AF-ZW
          pool: pool-47
        - geos:
            - SA-FK
            - SA-GS
          pool: pool-51
        - geos:
            - AF-NA
          pool: pool-53
        - geos:
            - AF-LR
          pool: pool-54
        - geos:
            - AF-AO
            - AF-SH
          pool: pool-56
        - geos:
            - AF-CV
            - EU-FO
            - EU-FR
            - EU-GB
            - EU-GG
            - EU-IE
            - EU-IM
            - EU-IS
            - EU-JE
            - EU-PT
          pool: pool-59
        - geos:
            - EU-AD
            - AF-EH
            - EU-ES
            - EU-GI
            - AF-GM
            - AF-GN
            - AF-GW
            - AF-MA
            - AF-ML
            - AF-MR
            - AF-SN
          pool: pool-61
        - geos:
            - AF-SL
          pool: pool-62
        - geos:
            - OC-GU
            - OC-MP
            - OC-PW
          pool: pool-65
        - geos:
            - AS-CN
            - AS-JP
            - AS-KP
            - AS-KR
            - AS-TW
          pool: pool-66
        - geos:
            - OC-FM
          pool: pool-67
        - geos:
            - OC-MH
          pool: pool-68
        - geos:
            - AS-MN
          pool: pool-71
        - geos:
            - OC-UM
          pool: pool-73
        - geos:
            - AS-IQ
            - AF-SD
          pool: pool-77
        - geos:
            - AS-AM
            - AS-AZ
            - AF-CF
            - AS-CY
            - AF-EG
            - AS-GE
            - AS-IL
            - AS-JO
            - AS-LB
            - AF-LY
            - AS-PS
            - EU-RU
            - AS-SY
            - AF-TD
            - AF-TN
            - AS-TR
          pool: pool-78
        - geos:
            - NA-AW
            - NA-BQ
            - NA-CW
            - NA-TT
            - SA-VE
          pool: pool-84
        - geos:
            - NA-PM
          pool: pool-85
        - geos:
            - NA-BM
            - NA-BS
            - NA-BZ
            - NA-CR
            - NA-CU
            - NA-GT
            - NA-HN
            - NA-HT
            - NA-JM
            - NA-KY
            - NA-NI
            - NA-SV
            - NA-TC
          pool: pool-86
        - geos:
            - SA-CO
          pool: pool-87
        - geos:
            - OC-PN
          pool: pool-92
        - geos:
            - NA-MX
          pool: pool-93
        - geos:
            - OC
          pool: pool-98
        - geos:
            - AS
          pool: pool-99
        - geos:
            - SA
          pool: pool-100
        - geos:
            - EU
          pool: pool-101
        - geos:
            - AF
          pool: pool-102
        - geos:
            - NA
          pool: pool-103
        - pool: pool-79
    octodns:
      healthcheck:
        host: network.example
        path: /health
        port: 8080
        protocol: HTTP
      route53:
        healthcheck:
          failure_threshold: 3
          request_interval: 10
    ttl: 60
    type: A
    values:
      - "198.51.100.21"
      - "198.51.100.23"
      - "198.51.100.26"
      - "198.51.100.28"
      - "198.51.100.16"
      - "198.51.100.18"
      - "198.51.100.32"
      - "198.51.100.36"
      - "198.51.100.34"
      - "198.51.100.30"
      - "198.51.100.38"
      - "198.51.100.2"
      - "198.51.100.4"
      - "198.51.100.7"
      - "198.51.100.9"
      - "198.51.100.12"
      - "198.51.100.14"
"*.fra":
  - ttl: 60
    type: A
    values:
      - "198.51.100.2"
      - "198.51.100.4"
"*.nyc":
  - ttl: 60
    type: A
    values:
      - "198.51.100.7"
      - "198.51.100.9"
"*.sfo":
  - ttl: 60
    type: A
    values:
      - "198.51.100.12"
      - "198.51.100.14"
"*.sgp":
  - ttl: 60
    type: A
    values:
      - "198.51.100.21"
      - "198.51.100.23"
"*.syd":
  - ttl: 60
    type: A
    values:
      - "198.51.100.26"
      - "198.51.100.28"
"*.tor":
  - ttl: 60
    type: A
    values:
      - "198.51.100.16"
      - "198.51.100.18"
www:
  - dynamic:
      pools:
        # ap.sgp
        pool-1:
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then ap.syd
        pool-2:
          fallback: pool-11
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then ap.syd, then edge.blr
        pool-3:
          fallback: pool-14
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then ap.syd, then edge.nrt
        pool-4:
          fallback: pool-17
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then edge.blr
        pool-5:
          fallback: pool-35
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then edge.blr, then ap.syd
        pool-6:
          fallback: pool-40
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then edge.blr, then edge.nrt
        pool-7:
          fallback: pool-43
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then edge.nrt
        pool-8:
          fallback: pool-63
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then edge.nrt, then edge.blr
        pool-9:
          fallback: pool-70
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.sgp, then eu.fra
        pool-10:
          fallback: pool-74
          values:
            - value: "198.51.100.21"
            - value: "198.51.100.23"
        # ap.syd
        pool-11:
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then ap.sgp
        pool-12:
          fallback: pool-1
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then ap.sgp, then edge.nrt
        pool-13:
          fallback: pool-8
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then edge.blr
        pool-14:
          fallback: pool-35
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then edge.gru
        pool-15:
          fallback: pool-49
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then edge.gru, then ap.sgp
        pool-16:
          fallback: pool-50
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then edge.nrt
        pool-17:
          fallback: pool-63
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then edge.nrt, then us.sfo
        pool-18:
          fallback: pool-72
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then us.nyc
        pool-19:
          fallback: pool-82
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then us.sfo
        pool-20:
          fallback: pool-90
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ap.syd, then us.sfo, then edge.nrt
        pool-21:
          fallback: pool-94
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # ca.tor
        pool-22:
          values:
            - value: "198.51.100.16"
            - value: "198.51.100.18"
        # ca.tor, then edge.gru
        pool-23:
          fallback: pool-49
          values:
            - value: "198.51.100.16"
            - value: "198.51.100.18"
        # ca.tor, then edge.lon
        pool-24:
          fallback: pool-57
          values:
            - value: "198.51.100.16"
            - value: "198.51.100.18"
        # ca.tor, then us.nyc
        pool-25:
          fallback: pool-82
          values:
            - value: "198.51.100.16"
            - value: "198.51.100.18"
        # ca.tor, then us.nyc, then edge.lon
        pool-26:
          fallback: pool-88
          values:
            - value: "198.51.100.16"
            - value: "198.51.100.18"
        # ca.tor, then us.nyc, then us.sfo
        pool-27:
          fallback: pool-89
          values:
            - value: "198.51.100.16"
            - value: "198.51.100.18"
        # ca.tor, then us.sfo
        pool-28:
          fallback: pool-90
          values:
            - value: "198.51.100.16"
            - value: "198.51.100.18"
        # edge.ams
        pool-29:
          values:
            - value: "198.51.100.32"
        # edge.ams, then edge.blr
        pool-30:
          fallback: pool-35
          values:
            - value: "198.51.100.32"
        # edge.ams, then edge.lon
        pool-31:
          fallback: pool-57
          values:
            - value: "198.51.100.32"
        # edge.ams, then edge.lon, then eu.fra
        pool-32:
          fallback: pool-60
          values:
            - value: "198.51.100.32"
        # edge.ams, then eu.fra
        pool-33:
          fallback: pool-74
          values:
            - value: "198.51.100.32"
        # edge.ams, then eu.fra, then edge.lon
        pool-34:
          fallback: pool-81
          values:
            - value: "198.51.100.32"
        # edge.blr
        pool-35:
          values:
            - value: "198.51.100.36"
        # edge.blr, then ap.sgp
        pool-36:
          fallback: pool-1
          values:
            - value: "198.51.100.36"
        # edge.blr, then ap.sgp, then ap.syd
        pool-37:
          fallback: pool-2
          values:
            - value: "198.51.100.36"
        # edge.blr, then ap.sgp, then edge.nrt
        pool-38:
          fallback: pool-8
          values:
            - value: "198.51.100.36"
        # edge.blr, then ap.sgp, then eu.fra
        pool-39:
          fallback: pool-10
          values:
            - value: "198.51.100.36"
        # edge.blr, then ap.syd
        pool-40:
          fallback: pool-11
          values:
            - value: "198.51.100.36"
        # edge.blr, then edge.gru, then ap.sgp
        pool-41:
          fallback: pool-50
          values:
            - value: "198.51.100.36"
        # edge.blr, then edge.gru, then eu.fra
        pool-42:
          fallback: pool-55
          values:
            - value: "198.51.100.36"
        # edge.blr, then edge.nrt
        pool-43:
          fallback: pool-63
          values:
            - value: "198.51.100.36"
        # edge.blr, then eu.fra
        pool-44:
          fallback: pool-74
          values:
            - value: "198.51.100.36"
        # edge.blr, then eu.fra, then ap.sgp
        pool-45:
          fallback: pool-75
          values:
            - value: "198.51.100.36"
        # edge.blr, then eu.fra, then edge.ams
        pool-46:
          fallback: pool-76
          values:
            - value: "198.51.100.36"
        # edge.blr, then eu.fra, then edge.gru
        pool-47:
          fallback: pool-80
          values:
            - value: "198.51.100.36"
        # edge.blr, then us.nyc
        pool-48:
          fallback: pool-82
          values:
            - value: "198.51.100.36"
        # edge.gru
        pool-49:
          values:
            - value: "198.51.100.34"
        # edge.gru, then ap.sgp
        pool-50:
          fallback: pool-1
          values:
            - value: "198.51.100.34"
        # edge.gru, then ap.syd, then us.nyc
        pool-51:
          fallback: pool-19
          values:
            - value: "198.51.100.34"
        # edge.gru, then ca.tor
        pool-52:
          fallback: pool-22
          values:
            - value: "198.51.100.34"
        # edge.gru, then edge.blr, then eu.fra
        pool-53:
          fallback: pool-44
          values:
            - value: "198.51.100.34"
        # edge.gru, then edge.lon, then eu.fra
        pool-54:
          fallback: pool-60
          values:
            - value: "198.51.100.34"
        # edge.gru, then eu.fra
        pool-55:
          fallback: pool-74
          values:
            - value: "198.51.100.34"
        # edge.gru, then eu.fra, then edge.lon
        pool-56:
          fallback: pool-81
          values:
            - value: "198.51.100.34"
        # edge.lon
        pool-57:
          values:
            - value: "198.51.100.30"
        # edge.lon, then edge.ams
        pool-58:
          fallback: pool-29
          values:
            - value: "198.51.100.30"
        # edge.lon, then edge.ams, then eu.fra
        pool-59:
          fallback: pool-33
          values:
            - value: "198.51.100.30"
        # edge.lon, then eu.fra
        pool-60:
          fallback: pool-74
          values:
            - value: "198.51.100.30"
        # edge.lon, then eu.fra, then edge.ams
        pool-61:
          fallback: pool-76
          values:
            - value: "198.51.100.30"
        # edge.lon, then eu.fra, then edge.gru
        pool-62:
          fallback: pool-80
          values:
            - value: "198.51.100.30"
        # edge.nrt
        pool-63:
          values:
            - value: "198.51.100.38"
        # edge.nrt, then ap.sgp
        pool-64:
          fallback: pool-1
          values:
            - value: "198.51.100.38"
        # edge.nrt, then ap.sgp, then ap.syd
        pool-65:
          fallback: pool-2
          values:
            - value: "198.51.100.38"
        # edge.nrt, then ap.sgp, then edge.blr
        pool-66:
          fallback: pool-5
          values:
            - value: "198.51.100.38"
        # edge.nrt, then ap.syd, then ap.sgp
        pool-67:
          fallback: pool-12
          values:
            - value: "198.51.100.38"
        # edge.nrt, then ap.syd, then us.sfo
        pool-68:
          fallback: pool-20
          values:
            - value: "198.51.100.38"
        # edge.nrt, then ca.tor
        pool-69:
          fallback: pool-22
          values:
            - value: "198.51.100.38"
        # edge.nrt, then edge.blr
        pool-70:
          fallback: pool-35
          values:
            - value: "198.51.100.38"
        # edge.nrt, then edge.blr, then ap.sgp
        pool-71:
          fallback: pool-36
          values:
            - value: "198.51.100.38"
        # edge.nrt, then us.sfo
        pool-72:
          fallback: pool-90
          values:
            - value: "198.51.100.38"
        # edge.nrt, then us.sfo, then ap.syd
        pool-73:
          fallback: pool-91
          values:
            - value: "198.51.100.38"
        # eu.fra
        pool-74:
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then ap.sgp
        pool-75:
          fallback: pool-1
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then edge.ams
        pool-76:
          fallback: pool-29
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then edge.ams, then edge.blr
        pool-77:
          fallback: pool-30
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then edge.ams, then edge.lon
        pool-78:
          fallback: pool-31
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then edge.blr, then us.nyc
        pool-79:
          fallback: pool-48
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then edge.gru
        pool-80:
          fallback: pool-49
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then edge.lon
        pool-81:
          fallback: pool-57
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # us.nyc
        pool-82:
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.nyc, then ca.tor
        pool-83:
          fallback: pool-22
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.nyc, then ca.tor, then edge.gru
        pool-84:
          fallback: pool-23
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.nyc, then ca.tor, then edge.lon
        pool-85:
          fallback: pool-24
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.nyc, then ca.tor, then us.sfo
        pool-86:
          fallback: pool-28
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.nyc, then edge.gru, then ca.tor
        pool-87:
          fallback: pool-52
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.nyc, then edge.lon
        pool-88:
          fallback: pool-57
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.nyc, then us.sfo
        pool-89:
          fallback: pool-90
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.sfo
        pool-90:
          values:
            - value: "198.51.100.12"
            - value: "198.51.100.14"
        # us.sfo, then ap.syd
        pool-91:
          fallback: pool-11
          values:
            - value: "198.51.100.12"
            - value: "198.51.100.14"
        # us.sfo, then ap.syd, then edge.gru
        pool-92:
          fallback: pool-15
          values:
            - value: "198.51.100.12"
            - value: "198.51.100.14"
        # us.sfo, then ca.tor, then us.nyc
        pool-93:
          fallback: pool-25
          values:
            - value: "198.51.100.12"
            - value: "198.51.100.14"
        # us.sfo, then edge.nrt
        pool-94:
          fallback: pool-63
          values:
            - value: "198.51.100.12"
            - value: "198.51.100.14"
        # us.nyc, then ca.tor, then us.sfo
        pool-95:
          fallback: pool-28
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
        # us.sfo, then ca.tor, then us.nyc
        pool-96:
          fallback: pool-25
          values:
            - value: "198.51.100.12"
            - value: "198.51.100.14"
        # us.sfo, then edge.nrt, then ca.tor
        pool-97:
          fallback: pool-69
          values:
            - value: "198.51.100.12"
            - value: "198.51.100.14"
        # ap.syd, then edge.nrt, then ap.sgp
        pool-98:
          fallback: pool-64
          values:
            - value: "198.51.100.26"
            - value: "198.51.100.28"
        # edge.blr, then eu.fra, then edge.ams
        pool-99:
          fallback: pool-76
          values:
            - value: "198.51.100.36"
        # edge.gru, then us.nyc, then ca.tor
        pool-100:
          fallback: pool-83
          values:
            - value: "198.51.100.34"
        # eu.fra, then edge.ams, then edge.lon
        pool-101:
          fallback: pool-31
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # eu.fra, then edge.lon, then edge.ams
        pool-102:
          fallback: pool-58
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.4"
        # us.nyc, then ca.tor, then edge.gru
        pool-103:
          fallback: pool-23
          values:
            - value: "198.51.100.7"
            - value: "198.51.100.9"
      rules:
        - geos:
            - NA-US-CT
            - NA-US-DC
            - NA-US-DE
            - NA-US-FL
            - NA-US-MA
            - NA-US-MD
            - NA-US-ME
            - NA-US-NC
            - NA-US-NH
            - NA-US-NJ
            - NA-US-NY
            - NA-US-PA
            - NA-US-RI
            - NA-US-SC
            - NA-US-VA
            - NA-US-VT
          pool: pool-95
        - geos:
            - NA-US-AK
            - NA-US-AZ
            - NA-US-CA
            - NA-US-CO
            - NA-US-ID
            - NA-US-MT
            - NA-US-NM
            - NA-US-NV
            - NA-US-OR
            - NA-US-UT
            - NA-US-WA
            - NA-US-WY
          pool: pool-96
        - geos:
            - NA-US-HI
          pool: pool-97
        - geos:
            - AN-TF
          pool: pool-3
        - geos:
            - AS-TL
          pool: pool-4
        - geos:
            - AS-CC
            - AS-CX
            - AS-ID
          pool: pool-6
        - geos:
            - AS-BN
            - AS-KH
            - AS-LA
            - AS-MM
            - AS-MY
            - AS-SG
            - AS-TH
            - AS-VN
          pool: pool-7
        - geos:
            - AS-HK
            - AS-MO
            - AS-PH
          pool: pool-9
        - geos:
            - OC-AU
            - OC-NF
            - OC-NZ
            - OC-PG
          pool: pool-13
        - geos:
            - AN-AQ
          pool: pool-16
        - geos:
            - OC-AS
            - OC-TK
            - OC-TO
            - OC-TV
            - OC-WF
            - OC-WS
          pool: pool-18
        - geos:
            - OC-CK
            - OC-NU
            - OC-PF
          pool: pool-21
        - geos:
            - NA-GL
          pool: pool-26
        - geos:
            - NA-CA
            - NA-US
          pool: pool-27
        - geos:
            - EU-BE
            - EU-NL
            - EU-SJ
          pool: pool-32
        - geos:
            - EU-AX
            - EU-DK
            - EU-EE
            - EU-FI
            - EU-NO
            - EU-SE
          pool: pool-34
        - geos:
            - AF-MU
          pool: pool-37
        - geos:
            - AS-BD
            - AS-BT
            - AS-IN
            - AS-IO
            - AS-LK
            - AS-MV
            - AS-NP
          pool: pool-38
        - geos:
            - AF-KM
            - AF-MG
            - AS-PK
            - AF-RE
            - AF-SC
            - AF-YT
          pool: pool-39
        - geos:
            - AF-LS
            - AF-MZ
            - AF-SZ
            - AF-ZA
          pool: pool-41
        - geos:
            - AF-BW
          pool: pool-42
        - geos:
            - AS-AF
            - AF-MW
            - AS-OM
            - AF-SO
            - AF-TZ
          pool: pool-45
        - geos:
            - AF-BI
            - AF-DJ
            - AF-ER
            - AF-ET
            - AF-KE
            - AS-KZ
            - AF-RW
            - AF-SS
            - AF-UG
          pool: pool-46
        - geos:
            - AF-ZM
            - AF-ZW
          pool: pool-47
        - geos:
            - SA-FK
            - SA-GS
          pool: pool-51
        - geos:
            - AF-NA
          pool: pool-53
        - geos:
            - AF-LR
          pool: pool-54
        - geos:
            - AF-AO
            - AF-SH
          pool: pool-56
        - geos:
            - AF-CV
            - EU-FO
            - EU-FR
            - EU-GB
            - EU-GG
            - EU-IE
            - EU-IM
            - EU-IS
            - EU-JE
            - EU-PT
          pool: pool-59
        - geos:
            - EU-AD
            - AF-EH
            - EU-ES
            - EU-GI
            - AF-GM
            - AF-GN
            - AF-GW
            - AF-MA
            - AF-ML
            - AF-MR
            - AF-SN
          pool: pool-61
        - geos:
            - AF-SL
          pool: pool-62
        - geos:
            - OC-GU
            - OC-MP
            - OC-PW
          pool: pool-65
        - geos:
            - AS-CN
            - AS-JP
            - AS-KP
            - AS-KR
            - AS-TW
          pool: pool-66
        - geos:
            - OC-FM
          pool: pool-67
        - geos:
            - OC-MH
          pool: pool-68
        - geos:
            - AS-MN
          pool: pool-71
        - geos:
            - OC-UM
          pool: pool-73
        - geos:
            - AS-IQ
            - AF-SD
          pool: pool-77
        - geos:
            - AS-AM
            - AS-AZ
            - AF-CF
            - AS-CY
            - AF-EG
            - AS-GE
            - AS-IL
            - AS-JO
            - AS-LB
            - AF-LY
            - AS-PS
            - EU-RU
            - AS-SY
            - AF-TD
            - AF-TN
            - AS-TR
          pool: pool-78
        - geos:
            - NA-AW
            - NA-BQ
            - NA-CW
            - NA-TT
            - SA-VE
          pool: pool-84
        - geos:
            - NA-PM
          pool: pool-85
        - geos:
            - NA-BM
            - NA-BS
            - NA-BZ
            - NA-CR
            - NA-CU
            - NA-GT
            - NA-HN
            - NA-HT
            - NA-JM
            - NA-KY
            - NA-NI
            - NA-SV
            - NA-TC
          pool: pool-86
        - geos:
            - SA-CO
          pool: pool-87
        - geos:
            - OC-PN
          pool: pool-92
        - geos:
            - NA-MX
          pool: pool-93
        - geos:
            - OC
          pool: pool-98
        - geos:
            - AS
          pool: pool-99
        - geos:
            - SA
          pool: pool-100
        - geos:
            - EU
          pool: pool-101
        - geos:
            - AF
          pool: pool-102
        - geos:
            - NA
          pool: pool-103
        - pool: pool-79
    octodns:
      healthcheck:
        host: www.network.example
        path: /health
        port: 8080
        protocol: HTTP
      route53:
        healthcheck:
          failure_threshold: 3
          request_interval: 10
    ttl: 60
    type: A
    values:
      - "198.51.100.21"
      - "198.51.100.23"
      - "198.51.100.26"
      - "198.51.100.28"
      - "198.51.100.16"
      - "198.51.100.18"
      - "198.51.100.32"
      - "198.51.100.36"
      - "198.51.100.34"
      - "198.51.100.30"
      - "198.51.100.38"
      - "198.51.100.2"
      - "198.51.100.4"
      - "198.51.100.7"
      - "198.51.100.9"
      - "198.51.100.12"
      - "198.51.100.14"
